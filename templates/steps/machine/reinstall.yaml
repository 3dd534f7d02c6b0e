# A person installs another operating system; the step waits for that and checks the result.
title: {en: "Reinstall {{ here.name }} with {{ os.name }}", zh: "为 {{ here.name }} 重装 {{ os.name }}"}
why:
  en: "{{ here.name }} was removed from the cluster, and joins again with the same name, {{ 'the same' if keeps_its_address else 'another' }} address and {{ os.name }}. You install the operating system yourself, while the command of this step waits; the step then checks the result. ① What is on the disk is lost: first copy all data that does not belong to the cluster. ② The host name stays {{ here.name }}, and the address {{ '' if keeps_its_address else 'becomes ' }}{{ here.address }}. ③ The authorized_keys of user {{ here.user }} must contain your public key{% if kubean is defined %} and that of kubean's operator{% endif %}{% if here.sudo %}, and sudo must work without a password{% endif %}. ④ Install python3, and use the same time servers as the other machines{% for file in brought %}; {{ file }} must be the same as on the other machines{% endfor %}. The host key changes: compare it with the one that the console shows, then remove the old key with the `ssh-keygen -R` line that the command prints, and connect once."
  zh: "{{ here.name }} 已移出集群，将以原名称、{{ '原' if keeps_its_address else '新' }}地址和 {{ os.name }} 重新加入。请在本步骤的命令等待期间自行完成重装，随后由本步骤检查结果。① 磁盘数据会丢失，请先转移不属于集群的数据。② 主机名仍为 {{ here.name }}，地址{{ '仍为' if keeps_its_address else '改为' }} {{ here.address }}。③ 用户 {{ here.user }} 的 authorized_keys 中须有你的公钥{% if kubean is defined %}和 kubean operator 的公钥{% endif %}{% if here.sudo %}，并可免密 sudo{% endif %}。④ 安装 python3，时间源与其他机器一致{% for file in brought %}；{{ file }} 与其他机器相同{% endfor %}。重装后主机密钥会改变：先与控制台显示的指纹核对，再按命令输出中的 `ssh-keygen -R` 删除旧密钥，并连接一次。"
risk:
  en: "{% if was_member %}Until this machine joins again, etcd has only {{ etcd.voters.count }} members.{% endif %}"
  zh: "{% if was_member %}在该机器重新加入之前，etcd 只有 {{ etcd.voters.count }} 个成员。{% endif %}"
preconditions:
  - note: {en: "The cluster has no Node object for it any more", zh: "它已不是节点"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: asks_etcd
    note: {en: "The machine is not an etcd member", zh: "它不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Reinstall the machine with {{ os.name }} now; this command only waits for the result, for up to four hours", zh: "请你现在重装系统为 {{ os.name }}；本命令只等待结果，最长四小时"}
    on: workstation
    call: os_wait_for_reinstallation {{ here.name }} {{ os.id }} {{ os.version }} "your key{% if kubean is defined %} and that of kubean's operator{% endif %}" {{ brought | join(' ') }}
    timeoutSeconds: 14520
verify:
  - note: {en: "The machine has its host name and address, and the new operating system", zh: "机器未变，操作系统已更换"}
    on: "{{ here.name }}"
    call: os_assert {{ os.id }} {{ os.version }}
    timeoutSeconds: 60
  - note: {en: "The clocks of {{ here.name }} and the workstation differ by at most 2 s", zh: "时钟与操作机一致"}
    on: workstation
    call: assert_clock {{ here.name }}
    timeoutSeconds: 300
    retryEverySeconds: 15
noWayBack:
  en: "What was on the disk is gone. {{ here.name }} is not part of the cluster at this point; you can install another operating system in the same way."
  zh: "磁盘上的原有内容已经丢失。此时 {{ here.name }} 不属于集群，可以用同样的方法再安装其他系统。"
trouble:
  - symptom: {en: "`REMOTE HOST IDENTIFICATION HAS CHANGED`", zh: "`REMOTE HOST IDENTIFICATION HAS CHANGED`"}
    action: {en: "This is expected once, in this step. Before you remove the old key, compare the fingerprint with the one that the console of the machine shows: this proves that it is your machine.", zh: "在本步骤中出现一次属于正常现象。删除旧密钥之前，先将指纹与机器控制台显示的核对，以确认这是你的机器。"}
  - symptom: {en: "The machine cannot be reinstalled", zh: "机器无法重装"}
    action: {en: "The cluster keeps running without it{% if was_member %}, with {{ etcd.voters.count }} etcd members{% endif %}. Use another machine with the same name and address, or stop here and compile a plan whose target does not contain {{ here.name }}.", zh: "没有它，集群仍可继续运行{% if was_member %}（etcd 有 {{ etcd.voters.count }} 个成员）{% endif %}。可换用名称与地址相同的另一台机器；或就此停止，并以不含 {{ here.name }} 的 target 重新生成计划。"}
pause: {en: "{% if was_member %}Yes, for as long as you accept that etcd has only {{ etcd.voters.count }} members.{% else %}Yes, for as long as the other nodes have enough room.{% endif %}", zh: "{% if was_member %}可以短暂暂停：期间 etcd 只有 {{ etcd.voters.count }} 个成员，时间以你们能接受这一风险为限。{% else %}可以，只要其余节点容量足够。{% endif %}"}
mayPause: "{% if was_member %}degraded{% endif %}"

# Included by the check of the current candidates.
run:
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    call: api_assert_ready https://{{ virtual_ip.host }}:{{ virtual_ip.api_port }} {{ (virtual_ip.name or '') if virtual_ip.is_certified else 'kubernetes' }}
    timeoutSeconds: 60
    retryEverySeconds: 5

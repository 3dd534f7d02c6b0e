//! The certificates of a new etcd member, with the real openssl. `a` and `b` are members, and `c` joins.

use crate::library::Shell;

/// Only `b` has the CA key, among other files.
fn cluster() -> Shell {
    let shell = Shell::new(
        "PLAN_ETCD_USER=$(id -un) PLAN_ETCD_CA=$HOME/{machine}/ca.pem
        PLAN_ETCD_CERT=$HOME/{machine}/member.pem PLAN_ETCD_KEY=$HOME/{machine}/member-key.pem
        PLAN_ETCD_CLIENT_CERT=$HOME/{machine}/client.pem PLAN_ETCD_CLIENT_KEY=$HOME/{machine}/client-key.pem",
    );
    shell.program("chown", "true");
    let script = "mkdir a b; cd b; new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \"$@\" 2> /dev/null; }
        new -days 9000 -subj /CN=ca -keyout root-key.pem -out ca.pem
        sign() { new -CA ca.pem -CAkey root-key.pem -keyout \"$1-key.pem\" -out \"$1.pem\" \"${@:2}\"; }
        sign member -days 3650 -subj '/O=x\\/y/CN=peer-b' -addext subjectAltName=DNS:b,DNS:etcd.internal,IP:127.0.0.2
        sign client -days 5 -subj /CN=root
        cp ca.pem ../a";
    shell.run(script).says(0, &[]);
    shell
}

#[test]
fn missing_certificates_are_issued_like_those_of_a_member() {
    let shell = cluster();
    shell.run("etcd_assert_certificates_possible a,b c member; [ ! -e c ]").says(0, &[]);
    shell.run("etcd_issue_certificates a,b c member; on_machine c etcd_assert_certificates").says(0, &[]);
    let ran = shell.run("openssl x509 -noout -subject -nameopt RFC2253 -ext subjectAltName -checkend 300000000 -in c/member.pem");
    for expected in ["subject=CN=peer-c,O=x/y\n", "DNS:c, DNS:etcd.internal, DNS:localhost, IP Address:127.0.0.1, IP Address:127.0.0.3"] {
        assert!(ran.says(0, &[]).out.contains(expected), "{}", ran.out);
    }
    assert!(shell.run("openssl x509 -noout -subject -checkend 30000000 -in c/client.pem").says(0, &[]).out.contains("root"));
    assert_eq!(shell.run("cd c; stat -c '%a %n' *key*").out, "600 client-key.pem\n600 member-key.pem\n");
    shell.run("cp -r c before; rm b/root-key.pem; etcd_issue_certificates a,b c member; diff -r before c").says(0, &[]);
}

#[test]
fn a_client_gets_no_member_certificate() {
    assert_eq!(cluster().run("etcd_issue_certificates a,b c client > /dev/null; ls c").out, "ca.pem\nclient-key.pem\nclient.pem\n");
}

#[test]
fn without_the_ca_key_or_with_another_ca_the_check_fails() {
    let shell = cluster();
    shell.run("etcd_assert_certificates_possible a c member").says(97, &["/c/member.pem", "no CA key", "on one of a"]);
    shell.run("mkdir c; cp b/member.pem c/ca.pem; etcd_assert_certificates_possible a,b c member").says(97, &["found another one"]);
}

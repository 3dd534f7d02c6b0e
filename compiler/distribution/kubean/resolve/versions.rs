//! What an image's tag tells: the kubespray release inside, the Kubernetes that it deploys, the form of `kube_version`.
//!
//! A tag between two rows of the table counts as the row before it.
//! Does not know what the user wrote besides the tag.

use crate::distribution::playbooks::installation::{CountsMembers, KubeVersionForm};
use crate::model::Release;

/// What a tag of the spray-job image means.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tag {
    /// `v0.12.2`: built for a release of kubean.
    Kubean(Release, Ansible),
    /// `2.28-aca1113`: built from a branch of kubespray.
    Branch(Release),
    /// Anything else tells nothing.
    Other,
}

/// Which ansible an image carries since kubean v0.27.0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ansible {
    /// The older one, which still manages machines with Python 2.7.
    Older,
    /// `-ansible10next`: the one that kubespray asks for.
    Newer,
}

/// What the images hold from a release of kubean on.
struct Row {
    kubean: Release,
    kubespray: Release,
    /// The first and the last minor release of Kubernetes that this kubespray knows.
    kubernetes: (u32, u32),
}

const fn row(kubean: (u32, u32), kubespray: u32, kubernetes: (u32, u32)) -> Row {
    Row { kubean: Release::new(0, kubean.0, kubean.1), kubespray: Release::new(2, kubespray, 0), kubernetes }
}

/// By kubean's release: the `kubespray_version` of its `version.yml`, and what that commit of kubespray has in `kube_version_min_required`
/// and `kubelet_checksums`.
const ROWS: &[Row] = &[
    row((12, 2), 23, (26, 29)),
    row((13, 0), 24, (27, 29)),
    row((16, 0), 25, (28, 29)),
    row((17, 0), 25, (28, 30)),
    row((19, 0), 26, (28, 30)),
    row((20, 0), 26, (29, 31)),
    row((23, 0), 27, (30, 32)),
    row((25, 2), 28, (30, 32)),
    row((26, 2), 28, (31, 33)),
    row((30, 0), 29, (32, 34)),
    row((33, 0), 30, (33, 35)),
    row((34, 0), 31, (33, 35)),
    row((35, 0), 31, (34, 36)),
    row((37, 0), 31, (34, 36)),
];

impl Tag {
    pub(super) fn parse(text: Option<&str>) -> Self {
        let Some(text) = text else { return Tag::Other };
        let (plain, ansible) = match text.strip_suffix("-ansible10next") {
            Some(plain) => (plain, Ansible::Newer),
            None => (text, Ansible::Older),
        };
        match (plain.starts_with('v'), Release::parse(plain)) {
            (true, Ok(release)) => Tag::Kubean(release, ansible),
            (true, Err(_)) | (false, _) => branch(text).map_or(Tag::Other, Tag::Branch),
        }
    }

    /// The kubespray release inside, as far as the tag tells it.
    pub(super) fn kubespray(self) -> Option<Release> {
        match self {
            Tag::Kubean(release, _) => row_of(release).map(|row| row.kubespray),
            Tag::Branch(release) => Some(release),
            Tag::Other => None,
        }
    }

    /// The minor releases of Kubernetes that the image knows, from the first to the last.
    pub(super) fn kubernetes_minors(self, kubespray: Release) -> Option<(u32, u32)> {
        match self {
            Tag::Kubean(release, _) => row_of(release).map(|row| row.kubernetes),
            Tag::Branch(_) | Tag::Other => {
                let same = ROWS.iter().filter(|row| row.kubespray.minor == kubespray.minor).map(|row| row.kubernetes);
                same.reduce(|(first, last), (from, to)| (first.min(from), last.max(to)))
            }
        }
    }

    /// Whether `kube_version` has a `v` in front. kubespray dropped it between v2.27.0 and v2.28.0 (commit f9a263090), and kubean's images
    /// with v0.23.7. Where nobody knows, as the user wrote it.
    pub(super) fn kube_version_form(self, kubespray: Release, written: KubeVersionForm) -> KubeVersionForm {
        let (release, gone) = match self {
            Tag::Kubean(release, _) => (release, Release::new(0, 23, 7)),
            Tag::Other if kubespray.minor == 27 => return written,
            Tag::Branch(release) => (release, Release::new(2, 28, 0)),
            Tag::Other => (kubespray, Release::new(2, 28, 0)),
        };
        if release < gone { KubeVersionForm::WithV } else { KubeVersionForm::Plain }
    }

    /// Which playbooks count the members of etcd: kubespray's since v2.28.0 and v2.29.0, kubean's images since v0.25.0 and v0.28.0. An
    /// image of the team's own may be built from a commit that is later than the release that it is said to have.
    pub(super) fn counts_members(self, kubespray: Release) -> CountsMembers {
        let (release, adding, gathering) = match self {
            Tag::Kubean(release, _) => (release, Release::new(0, 25, 0), Release::new(0, 28, 0)),
            Tag::Branch(release) => (release, Release::new(2, 28, 0), Release::new(2, 29, 0)),
            Tag::Other => (kubespray, Release::new(2, 27, 0), Release::new(2, 28, 0)),
        };
        if release >= gathering {
            CountsMembers::GatheringFacts
        } else if release >= adding {
            CountsMembers::AddingAndRemoving
        } else {
            CountsMembers::Configuring
        }
    }

    /// Whether ansible in the image still manages machines with the Python of Enterprise Linux 7 and 8, 2.7 and 3.6 (ansible-core 2.17, in
    /// kubespray v2.29, does not: its module `dnf` needs the system's own Python).
    pub(super) fn manages_older_python(self, kubespray: Release) -> bool {
        match self {
            Tag::Kubean(_, Ansible::Newer) => false,
            Tag::Kubean(release, Ansible::Older) if release >= Release::new(0, 27, 0) => true,
            Tag::Kubean(_, Ansible::Older) | Tag::Branch(_) | Tag::Other => kubespray < Release::new(2, 29, 0),
        }
    }

    /// Whether `remove-node.yml` looks a machine up as a node that is none, and stops (kubespray issue 12685, v2.28.0 to v2.29.0; in v2.27 a
    /// machine whose address is listed is not looked up). kubean's images are built from commits between releases: theirs have the fault
    /// from v0.23.1 up to v0.30.2.
    pub(super) fn looks_etcd_hosts_up(self, kubespray: Release) -> bool {
        match self {
            Tag::Kubean(release, _) => release >= Release::new(0, 23, 1) && release < Release::new(0, 31, 0),
            Tag::Branch(_) | Tag::Other => kubespray >= Release::new(2, 28, 0) && kubespray < Release::new(2, 29, 1),
        }
    }

    /// The release of kubean for which the image was built.
    pub(super) fn kubean(self) -> Option<Release> {
        match self {
            Tag::Kubean(release, _) => Some(release),
            Tag::Branch(_) | Tag::Other => None,
        }
    }
}

/// What a release of kubean has. None before the table begins and after its last minor release.
fn row_of(release: Release) -> Option<&'static Row> {
    let is_known = ROWS.last().is_some_and(|last| (release.major, release.minor) <= (last.kubean.major, last.kubean.minor));
    ROWS.iter().rfind(|row| is_known && row.kubean <= release)
}

/// `2.28-aca1113`: two numbers and seven hexadecimal digits.
fn branch(text: &str) -> Option<Release> {
    let (numbers, commit) = text.split_once('-')?;
    let is_commit = commit.len() == 7 && commit.bytes().all(|byte| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte));
    if is_commit { Release::parse(&format!("{numbers}.0")).ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tag(text: &str) -> Tag {
        Tag::parse(Some(text))
    }

    #[test]
    fn a_tag_between_two_releases_counts_as_the_one_before() {
        for (text, kubespray) in [
            ("v0.12.2", Some(23)),
            ("v0.12.3", Some(23)),
            ("v0.13.0", Some(24)),
            ("v0.22.5", Some(26)),
            ("v0.25.1", Some(27)),
            ("v0.30.0-ansible10next", Some(29)),
            ("v0.37.0", Some(31)),
            ("v0.37.9", Some(31)),
            ("2.28-aca1113", Some(28)),
            ("v0.12.1", None),
            ("v0.38.0", None),
            ("0.12.2", None),
            ("2.28-aca111", None),
            ("2.28", None),
            ("release", None),
        ] {
            assert_eq!(tag(text).kubespray(), kubespray.map(|minor| Release::new(2, minor, 0)), "{text}");
        }
    }

    #[test]
    fn the_form_of_the_version_is_the_users_only_where_nobody_knows_better() {
        let form = |text: &str, written| tag(text).kube_version_form(Release::new(2, 27, 0), written);
        for text in ["v0.12.2", "v0.23.6", "2.27-aca1113"] {
            assert_eq!(form(text, KubeVersionForm::Plain), KubeVersionForm::WithV, "{text}");
        }
        for text in ["v0.23.7", "v0.37.0", "2.28-aca1113"] {
            assert_eq!(form(text, KubeVersionForm::WithV), KubeVersionForm::Plain, "{text}");
        }
        for written in [KubeVersionForm::WithV, KubeVersionForm::Plain] {
            assert_eq!(form("mine", written), written);
        }
    }

    #[test]
    fn an_image_knows_the_kubernetes_of_its_kubespray() {
        assert_eq!(tag("v0.12.2").kubernetes_minors(Release::new(2, 23, 0)), Some((26, 29)));
        assert_eq!(tag("v0.18.0").kubernetes_minors(Release::new(2, 25, 0)), Some((28, 30)));
        assert_eq!(tag("mine").kubernetes_minors(Release::new(2, 31, 0)), Some((33, 36)));
        assert_eq!(tag("mine").kubernetes_minors(Release::new(2, 20, 0)), None);
    }

    #[test]
    fn images_count_members_before_the_release_that_does() {
        let counts = |text: &str, minor| tag(text).counts_members(Release::new(2, minor, 0));
        for (text, minor, expected) in [
            ("v0.24.2", 27, CountsMembers::Configuring),
            ("v0.25.0", 27, CountsMembers::AddingAndRemoving),
            ("v0.28.0", 28, CountsMembers::GatheringFacts),
            ("2.28-aca1113", 28, CountsMembers::AddingAndRemoving),
            ("mine", 28, CountsMembers::GatheringFacts),
            ("mine", 26, CountsMembers::Configuring),
        ] {
            assert_eq!(counts(text, minor), expected, "{text}");
        }
    }

    #[test]
    fn an_image_is_known_to_stop_at_machines_that_run_etcd_alone() {
        for (text, kubespray, stops) in [
            ("v0.23.0", Release::new(2, 27, 0), false),
            ("v0.23.1", Release::new(2, 27, 0), true),
            ("2.27-aca1113", Release::new(2, 27, 0), false),
            ("v0.30.2-ansible10next", Release::new(2, 29, 0), true),
            ("v0.31.0", Release::new(2, 29, 0), false),
            ("2.28-aca1113", Release::new(2, 28, 0), true),
            ("mine", Release::new(2, 29, 0), true),
            ("mine", Release::new(2, 29, 1), false),
        ] {
            assert_eq!(tag(text).looks_etcd_hosts_up(kubespray), stops, "{text}");
        }
    }

    #[test]
    fn old_machines_are_managed_by_the_older_ansible_alone() {
        assert!(tag("v0.26.0").manages_older_python(Release::new(2, 28, 0)));
        assert!(tag("v0.37.0").manages_older_python(Release::new(2, 31, 0)));
        assert!(!tag("v0.37.0-ansible10next").manages_older_python(Release::new(2, 31, 0)));
        assert!(!tag("mine").manages_older_python(Release::new(2, 29, 0)));
    }
}

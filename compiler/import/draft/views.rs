//! Combines the files of one program on one machine, and compares the settings of several machines.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde_json::Value;

use super::machines::{Id, Machines};
use super::outline::{Item, settle};
use crate::external::origin::Found;
use crate::import::evidence::{Configuration, Layer};

/// The files from which one process takes its settings.
pub struct View<'e> {
    /// None where no file names the machine.
    pub machine: Option<Id>,
    /// A later one overrides an earlier one.
    pub layers: Vec<&'e Configuration>,
}

impl View<'_> {
    pub fn last(&self, key: &str) -> Option<&Found<String>> {
        self.layers.iter().rev().find_map(|layer| layer.last(key))
    }
}

/// A second unit or main file for one machine describes the process once more: it starts another view, which is then compared with the first.
pub fn views<'e>(configurations: impl Iterator<Item = (Option<Id>, &'e Configuration)>) -> Vec<View<'e>> {
    let (mut views, mut open) = (Vec::<View<'e>>::new(), BTreeMap::<(Option<Id>, bool), usize>::new());
    for (machine, configuration) in configurations {
        let key = (machine, configuration.layer == Layer::Effective);
        let may_repeat = configuration.layer == Layer::DropIn || configuration.layer == Layer::Environment && machine.is_some();
        let fits = |view: &&mut View<'e>| may_repeat || view.layers.iter().all(|layer| layer.layer != configuration.layer);
        if let Some(view) = open.get(&key).and_then(|at| views.get_mut(*at)).filter(fits) {
            view.layers.push(configuration);
        } else {
            open.insert(key, views.len());
            views.push(View { machine, layers: vec![configuration] });
        }
    }
    views.iter_mut().for_each(|view| view.layers.sort_by_key(|layer| layer.layer));
    views
}

/// The values of one key in the views of a role.
#[derive(Default)]
pub struct Claims {
    pub all: Vec<Found<Value>>,
    pub by_machine: IndexMap<Id, Vec<Found<Value>>>,
    /// A machine of the role that does not have the key.
    pub lacking: Option<Id>,
}

impl Claims {
    pub fn is_common(&self) -> bool {
        self.lacking.is_none() && self.all.windows(2).all(|pair| matches!(pair, [one, other] if one.value == other.value))
    }

    /// The one value for all machines, or a question.
    pub fn for_all(&self, key: &str, machines: &Machines) -> Option<Item> {
        let Some((lacking, first)) = self.lacking.zip(self.all.first()) else { return settle(key, &self.all) };
        let name = &machines.get(lacking).name;
        Some(Item::question(&format!(
            "{} has this setting, and {name} does not. Write one value for all, or remove the key.",
            first.origin
        )))
    }

    /// Whether the machine of each value is known.
    pub fn is_attributed(&self) -> bool {
        self.by_machine.values().map(Vec::len).sum::<usize>() == self.all.len()
    }
}

pub fn by_key(views: impl Iterator<Item = (Option<Id>, IndexMap<String, Found<Value>>)>) -> IndexMap<String, Claims> {
    let (mut keys, mut machines) = (IndexMap::<String, Claims>::new(), BTreeSet::new());
    for (machine, settings) in views {
        machines.extend(machine);
        for (key, value) in settings {
            let claims = keys.entry(key).or_default();
            machine.into_iter().for_each(|id| claims.by_machine.entry(id).or_default().push(value.clone()));
            claims.all.push(value);
        }
    }
    for claims in keys.values_mut().filter(|claims| claims.is_attributed()) {
        claims.lacking = machines.iter().copied().find(|id| !claims.by_machine.contains_key(id));
    }
    keys.sort_unstable_keys();
    keys
}

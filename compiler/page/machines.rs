//! The machines on the page: the place of each in the pictures, the moments that get a picture, and when each has which role.

use indexmap::IndexSet;
use serde::Serialize;
use serde_json::{Value, json};

use crate::format::MachineDocument;
use crate::render::filters::shortened;
use crate::render::timetable::{Cell, Flag, Lane, Timetable, runs, stretches};

/// A picture has so many tiles side by side at most, and fills so many rows before it takes another column.
const MOST_COLUMNS: usize = 5;
const LEAST_ROWS: usize = 3;
/// How many letters fit on a tile of the storyboard.
const TILE_LETTERS: usize = 10;

/// A machine has the same place in every picture: those that leave on the left, those that join on the right.
#[derive(Serialize)]
pub struct Grid {
    pub columns: usize,
    rows: usize,
    groups: Vec<Value>,
}

impl Grid {
    pub fn of(table: &Timetable<'_>) -> Self {
        let groups = runs(table.lanes.iter().map(|lane| lane.fate));
        let columns = |rows: usize| groups.iter().map(|(_, lanes)| lanes.len().div_ceil(rows)).sum::<usize>();
        let longest = groups.iter().map(|(_, lanes)| lanes.len()).max().unwrap_or(1);
        let rows = (LEAST_ROWS..longest).find(|rows| columns(*rows) <= MOST_COLUMNS).unwrap_or(longest);
        let groups = groups.iter().map(|(fate, lanes)| json!({ "fate": fate, "lanes": lanes, "columns": lanes.len().div_ceil(rows) }));
        Self { columns: columns(rows), rows, groups: groups.collect() }
    }
}

/// Today, and the end of each phase after which the machines look different.
pub fn storyboard(table: &Timetable<'_>) -> Vec<Value> {
    let look = |moment| table.lanes.iter().filter_map(move |lane| lane.cells.get(moment)).map(|cell: &Cell| cell.only(&Flag::STATES));
    let mut pictures = vec![json!({ "title": null, "moment": 0, "changed": [] })];
    for (title, columns) in table.phases() {
        let pairs = look(columns.start).zip(look(columns.end)).enumerate();
        let changed: Vec<usize> = pairs.filter(|(_, (before, after))| before != after).map(|(lane, _)| lane).collect();
        if !changed.is_empty() {
            pictures.push(json!({ "title": title, "first": columns.start + 1, "moment": columns.end, "changed": changed }));
        }
    }
    pictures
}

pub fn lanes(table: &Timetable<'_>) -> Vec<Value> {
    let lane = |lane: &Lane<'_>| {
        let roles =
            [Flag::Api, Flag::Etcd, Flag::Node, Flag::Holder].map(|role| (role, stretches(lane.cells.iter().map(|cell| cell.has(role)))));
        let machines = || lane.names.iter().filter_map(|name| table.plan.machines.get(*name));
        let systems = |at: fn(&MachineDocument) -> Option<&String>| machines().filter_map(at).collect::<IndexSet<_>>();
        json!({
            "short": lane.names.first().map(|name| shortened(name, TILE_LETTERS)),
            "first": lane.names.first(), "last": lane.names.last(), "count": lane.names.len(), "fate": lane.fate,
            "cells": lane.cells, "events": lane.cells.iter().map(|cell| cell.event()).collect::<Vec<_>>(), "roles": roles,
            "source_os": systems(|machine| machine.source_os.as_ref()), "target_os": systems(|machine| machine.target_os.as_ref()),
        })
    };
    table.lanes.iter().map(lane).collect()
}

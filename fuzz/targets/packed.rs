//! `packed`: runs the driver of this name.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| replank_fuzz::drivers::packed::run(bytes));

/** The seed of every run of the tests, unless `--seed` or SYNOD_TEST_SEED names another one. */
export const defaultSeed = 1;

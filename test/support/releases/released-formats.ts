// The released data formats. To add one, check out its commit and
// 1. run `build-example.ts example <file>`, vacuum the file and pack it with Brotli as `test/releases/data/format-<n>.db.br`;
// 2. run `record-released-rules.ts <n>`;
// 3. add the format below. Every test that loops over formats then includes it.

/** Maps each released version of the database format to the number of its last migration. */
export const lastMigrationByFormat = {1: '0041', 2: '0091', 3: '0145', 4: '0168', 5: '0191', 6: '0200'} as const

export type ReleasedFormat = keyof typeof lastMigrationByFormat

export const releasedFormats = Object.keys(lastMigrationByFormat).map(Number) as ReleasedFormat[]

/** The format of the last release. Its upgrade is tested for every change. */
export const lastReleasedFormat = Math.max(...releasedFormats) as ReleasedFormat

/** The formats before the last. Tests of their upgrades belong in `.slow` files. */
export const olderReleasedFormats = releasedFormats.filter((format) => format !== lastReleasedFormat)

/**
 * Lists the released database formats that predate a migration, such as '0150'. Upgrading from any of them runs that
 * migration.
 */
export const listFormatsBeforeMigration = (migration: string) =>
  releasedFormats.filter((format) => lastMigrationByFormat[format] < migration)

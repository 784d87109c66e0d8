// The released data formats. To add one, check out its commit and
// 1. run `build-example.ts example <file>`, vacuum the file and pack it with Brotli as `test/data/format-<n>.db.br`;
// 2. run `record-released-rules.ts <n>`;
// 3. add the format below. Every test that loops over formats then includes it.

/** The number of each format's last migration. */
export const lastMigrationByFormat = {1: '0041', 2: '0091', 3: '0145', 4: '0168'} as const

export type ReleasedFormat = keyof typeof lastMigrationByFormat

export const releasedFormats = Object.keys(lastMigrationByFormat).map(Number) as ReleasedFormat[]

/** The formats whose upgrade runs the migration with this number. */
export const listFormatsBeforeMigration = (migration: string) =>
  releasedFormats.filter((format) => lastMigrationByFormat[format] < migration)

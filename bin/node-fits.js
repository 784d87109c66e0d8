// Exits with an error on a Node.js that cannot run Mukda. Checking the version is not enough: a distribution may build
// Node.js without TypeScript, SQLite or the Thai locale, or with an OpenSSL that lacks Argon2.
const {argon2Sync} = process.getBuiltinModule('node:crypto')
argon2Sync('argon2id', {message: 'x', nonce: '12345678', parallelism: 1, tagLength: 16, memory: 16, passes: 2})
const hasThai = Intl.Collator.supportedLocalesOf('th').length > 0
const isRecent = Number.parseInt(process.versions.node, 10) >= 26
process.exitCode = isRecent && process.features.typescript && process.versions.sqlite && hasThai ? 0 : 1

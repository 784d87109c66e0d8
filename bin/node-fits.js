// Fails on a Node.js that cannot run Mukda. The version does not tell: a distribution may build it without TypeScript,
// SQLite or Thai, or with an OpenSSL that has no Argon2 (which came with 24.7).
const {argon2Sync} = process.getBuiltinModule('node:crypto')
argon2Sync('argon2id', {message: 'x', nonce: '12345678', parallelism: 1, tagLength: 16, memory: 16, passes: 2})
const hasThai = Intl.Collator.supportedLocalesOf('th').length > 0
process.exitCode = process.features.typescript && process.versions.sqlite && hasThai ? 0 : 1

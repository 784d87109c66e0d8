// A seal is a signed checkpoint of the audit trail. The standalone verifier `bin/verify-trail.mjs` shares no code with
// Mukda, so these tests check that both programs parse a seal's text identically.
import {spawnSync} from 'node:child_process'
import {hash} from 'node:crypto'
import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {calculateEventsMerkleRoot, serialiseMerkleLeaf} from '#services/seals/leaves.ts'
import {
  formatShortTrailSeal,
  noPreviousSealHash,
  parseSealReference,
  sealHash,
  serialiseTrailSeal,
  signSeal,
} from '#services/seals/seal.ts'
import {cleanLines, thaiDigits} from '#thai'
import {onceOf} from '../../support/database.ts'
import {tempFolder} from '../../support/system/folder.ts'

const {sealsIn} = await import(new URL('../../../bin/verify-trail.mjs', import.meta.url).href)

const once = onceOf(test)
const key = Buffer.alloc(32, 1)
const since = '2027-01-15T03:00:00.000Z'
const leaves = [{id: '01ARZ3NDEKTSV4RRFFQ69G5FAV', digest: hash('sha256', '')}]
const content = {
  events: 1,
  sealedAt: since,
  since,
  root: calculateEventsMerkleRoot(leaves),
  previous: noPreviousSealHash,
}
const sealNumber = (number: number) => signSeal({field: key, index: key, file: key}, {...content, number})

const utf16 = (text: string) => Buffer.from(text, 'utf16le')
const windows874 = (text: string) =>
  Buffer.from([...text.replace(/[\p{Cf}\x85]/gu, ' ')].map((it) => it.charCodeAt(0) - (it > '\xff' ? 0xd60 : 0)))
const encodings = [(text: string) => Buffer.from(text), utf16, (text: string) => utf16(text).swap16(), windows874]
const quoted = (text: string) => text.replace(/^/gm, '> ')
const changes: ((text: string) => string)[] = [
  (text) => text.replace('seal ', 'seal 0'),
  (text) => text.replaceAll('\n', ' '),
  (text) => text.replaceAll(' ', '\n'),
  (text) => text.replace(/.{40}/g, '$&\n'),
  thaiDigits,
  quoted,
  (text) => `เรียน ผู้ว่าราชการจังหวัด (mukda-seal-7.txt)\n\n${text}\n\nBest regards`,
  quoted,
  (text) => text.replaceAll(' ', '\u200b\xa0 '),
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => text.replaceAll('\n', '\x85'),
  (text) => `\ufeff${text}`,
]

once(
  'the verification page and the standalone verifier read an audit trail seal identically, however its text was emailed, typed or saved',
  async (t) => {
    const property = fc.property(
      fc.integer({min: 1, max: 99_999}).map(sealNumber),
      fc.constantFrom<typeof serialiseTrailSeal>(serialiseTrailSeal, formatShortTrailSeal, (seal) =>
        formatShortTrailSeal(seal).toUpperCase(),
      ),
      fc.subarray(changes),
      fc.constantFrom(...encodings),
      fc.option(fc.nat(400), {freq: 2}),
      (seal, write, chosen, encode, lostAt) => {
        const written = [...write(seal)].filter((_, at) => at !== lostAt).join('')
        const text = chosen.reduce((text, change) => change(text), written)
        const onPage = parseSealReference(cleanLines(text))
        if (lostAt === null) t.deepEqual(onPage, {number: seal.number, hash: sealHash(seal)}, text)
        if (onPage) t.deepEqual(sealsIn(encode(text)), [{...onPage, number: String(onPage.number)}], text)
        else t.throws(() => sealsIn(encode(text)), {instanceOf: SyntaxError}, text)
      },
    )
    await fc.assert(property, {seed: 2570, numRuns: 300})
  },
)

const seal = serialiseTrailSeal(sealNumber(1))
const trail = [...leaves.map(serialiseMerkleLeaf), seal].join('\n')

function outsider(t: ExecutionContext, ...contents: (string | Buffer)[]): string {
  const folder = tempFolder(t)
  const files = contents.map((_, at) => join(folder, `${at}.txt`))
  for (const [at, file] of files.entries()) writeFileSync(file, contents[at]!)
  const {status, stdout, stderr} = spawnSync(process.execPath, ['bin/verify-trail.mjs', ...files])
  return `${status} ${stdout}${stderr}`
}

once('the standalone verifier accepts exports and quoted seals that Windows saved as UTF-16', (t) => {
  t.regex(outsider(t, ...[trail, quoted(seal), trail].map((text) => utf16(`\ufeff${text}`))), /^0 .*It contains/s)
})

once('the standalone verifier does not report success if any supplied seal or file is unreadable or unmatched', (t) => {
  const other = serialiseTrailSeal(sealNumber(2))
  t.regex(outsider(t, trail, other + seal), /^1 .*seal 2: the one you hold/s)
  t.regex(outsider(t, trail, seal + other.slice(0, -9)), /^2 .*1\.txt: a seal in it is not whole/)
  t.regex(outsider(t, trail, seal, ''), /^2 .*2\.txt: it holds no seal/)
  t.regex(outsider(t, trail, quoted(trail)), /^2 .*1\.txt: line 1 /)
})

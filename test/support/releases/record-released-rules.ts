// Saves a snapshot of the compliance rules in the checked-out commit, under the number of a released database format.
// `test/releases/released-rules.test.ts` reads the snapshots, so only this script needs the Git history.
// Usage: `npx node test/support/releases/record-released-rules.ts <format>`.
import {writeFileSync} from 'node:fs'
import {brotliCompressSync} from 'node:zlib'
import {allRuleSubjects} from '../modules/compliance/subjects.ts'
import {git} from '../system/git.ts'
import {
  listNamesUsableInRules,
  loadReleasedRules,
  type ReleasedRule,
  type ReleasedRules,
  releasedRulesPath,
} from './released-rules.ts'

const format = Number(process.argv[2])
if (!Number.isInteger(format) || format < 1) throw new Error('Usage: record-released-rules.ts <format>')

const gitLines = (...args: string[]) =>
  git('.', ...args)
    .split('\n')
    .filter(Boolean)
const readBlob = (hash: string) => JSON.parse(git('.', 'cat-file', 'blob', hash))
const seen = new Set<string>()

/**
 * Returns the rules of a commit, except those whose rule file and cases file were already returned by an earlier call.
 */
function readUnseenRules(commit: string): ReleasedRule[] {
  const entries = gitLines('ls-tree', '-r', commit, 'rules').map((line) => line.split(/\s/))
  const hashes = new Map(entries.map(([, , hash = '', path = '']) => [path, hash]))
  return [...hashes].flatMap(([path, file]) => {
    const cases = hashes.get(path.replace(/\.json$/, '.cases.json'))
    if (!path.endsWith('.json') || !cases || seen.has(file + cases)) return []
    seen.add(file + cases)
    return {commit: commit.slice(0, 8), file: readBlob(file), cases: readBlob(cases)}
  })
}

function readRulesBetween(previous: string, commit: string): ReleasedRule[] {
  // Called only for its side effect: it marks the previous release's rules as seen, so that they are skipped below.
  // That release's own snapshot already has them.
  readUnseenRules(previous)
  return gitLines('rev-list', '--reverse', '--full-history', `${previous}..${commit}`, '--', 'rules').flatMap(
    readUnseenRules,
  )
}

const [commit = ''] = gitLines('rev-parse', 'HEAD')
const rules = readUnseenRules(commit)
const interim = format > 1 ? readRulesBetween(loadReleasedRules(format - 1).commit, commit) : []
const release: ReleasedRules = {commit, rules, interim, vocabulary: listNamesUsableInRules(allRuleSubjects)}
writeFileSync(releasedRulesPath(format), brotliCompressSync(JSON.stringify(release)), {flag: 'wx'})

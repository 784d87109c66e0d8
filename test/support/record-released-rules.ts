// Records the rules of the checked-out commit as those of a data format, for `test/released-rules.test.ts`:
// `npx node test/support/record-released-rules.ts <format>`. Only this script needs the Git history.
import {writeFileSync} from 'node:fs'
import {brotliCompressSync} from 'node:zlib'
import {allRuleSubjects} from './compliance/subjects.ts'
import {git} from './git.ts'
import {
  listRuleVocabulary,
  type ReleasedRule,
  type ReleasedRules,
  releasedRules,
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
  // The previous format's own rules are recorded already.
  readUnseenRules(previous)
  return gitLines('rev-list', '--reverse', '--full-history', `${previous}..${commit}`, '--', 'rules').flatMap(
    readUnseenRules,
  )
}

const [commit = ''] = gitLines('rev-parse', 'HEAD')
const rules = readUnseenRules(commit)
const interim = format > 1 ? readRulesBetween(releasedRules(format - 1).commit, commit) : []
const release: ReleasedRules = {commit, rules, interim, vocabulary: listRuleVocabulary(allRuleSubjects)}
writeFileSync(releasedRulesPath(format), brotliCompressSync(JSON.stringify(release)), {flag: 'wx'})

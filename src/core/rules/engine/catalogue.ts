// Loads the rule library from its files. If any file is invalid, the whole library is rejected.
import {readdirSync, readFileSync, statSync} from 'node:fs'
import {join, relative, sep} from 'node:path'
import {
  builtInRuleFunctions,
  CatalogueError,
  type CatalogueProblem,
  createProblemReporter,
  type ReportCatalogueProblem,
  type Rule,
  type Subject,
  subjectMetadataKeys,
} from '#core/rules'
import {readRule} from './read-rule.ts'

/** The loaded compliance rules, keyed and sorted by ID, and the record types (`subjects`) that they check. */
export type Catalogue = {rules: ReadonlyMap<string, Rule>; subjects: ReadonlyMap<string, Subject>}

/** A file's path under the rules folder, with `/`, and its text. */
export type RuleFileSource = {path: string; text: string}

/**
 * Subfolders of the rules folder that hold no rules, but dated tables, editions of standards, yearly duties and legal
 * sources.
 */
const otherFolders = ['parameters/', 'standards/', 'duties/', 'sources/']
const casesEnding = '.cases.json'

/**
 * Reads each `<dir>/<authority>/<rule>.json` with its `<rule>.cases.json`. @throws CatalogueError with every problem
 */
export const loadCatalogue = (dir: string, subjects: readonly Subject[]): Catalogue =>
  readCatalogue(readRuleTexts(dir), subjects)

/**
 * Builds the rule library from file contents that are already in memory.
 * @throws CatalogueError with every problem
 */
export function readCatalogue(texts: readonly RuleFileSource[], subjects: readonly Subject[]): Catalogue {
  const problems: CatalogueProblem[] = []
  const files = new Map<string, unknown>()
  for (const {path, text} of texts) {
    const json = parseJson(text, createProblemReporter(path, problems))
    if (json !== undefined) files.set(path, json)
  }
  const named = new Map(subjects.map((subject) => [subject.name, subject]))
  checkSubjects(subjects, problems)
  const paths = texts.map(({path}) => path).sort()
  const rules = paths
    .filter((path) => !path.endsWith(casesEnding))
    .map((path) => parseRuleAtPath(path, files, named, problems))
  for (const path of paths) {
    if (!path.endsWith(casesEnding) || paths.includes(`${path.slice(0, -casesEnding.length)}.json`)) continue
    createProblemReporter(path, problems)('', 'casesWithoutRule')
  }
  if (problems.length > 0) throw new CatalogueError(problems)
  const inOrder = rules.toSorted((one, other) => (one!.id < other!.id ? -1 : 1))
  return {rules: new Map(inOrder.map((rule) => [rule!.id, rule!])), subjects: named}
}

/**
 * Parses and validates a single rule that does not come from the rules folder.
 * @throws CatalogueError with every problem
 */
export function readOneRule({subjects}: Catalogue, id: string, file: unknown, cases: unknown): Rule {
  const problems: CatalogueProblem[] = []
  const files = new Map([
    [`${id}.json`, file ?? null],
    [`${id}${casesEnding}`, cases],
  ])
  const rule = parseRuleAtPath(`${id}.json`, files, subjects, problems)
  if (!rule || problems.length > 0) throw new CatalogueError(problems)
  return rule
}

function parseRuleAtPath(
  path: string,
  files: ReadonlyMap<string, unknown>,
  subjects: ReadonlyMap<string, Subject>,
  problems: CatalogueProblem[],
): Rule | null {
  const place = path.slice(0, -'.json'.length)
  const casesPath = `${place}${casesEnding}`
  const source = {place, rule: files.get(path), cases: files.get(casesPath)}
  if (source.rule === undefined) return null
  return readRule(source, subjects, createProblemReporter(path, problems), createProblemReporter(casesPath, problems))
}

function readRuleTexts(dir: string): RuleFileSource[] {
  return readdirSync(dir, {recursive: true, encoding: 'utf8'})
    .filter((name) => statSync(join(dir, name)).isFile())
    .map((name) => ({path: relative('.', name).split(sep).join('/'), name}))
    .filter(({path}) => path.endsWith('.json') && !otherFolders.some((folder) => path.startsWith(folder)))
    .map(({path, name}) => ({path, text: readFileSync(join(dir, name), 'utf8')}))
}

function parseJson(text: string, report: ReportCatalogueProblem): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    return void report('', 'notJson', {reason: error instanceof Error ? error.message : String(error)})
  }
}

/** Reports every fact or term whose name is reserved or used twice in its subject. */
function checkSubjects(subjects: readonly Subject[], problems: CatalogueProblem[]): void {
  for (const subject of subjects) {
    const taken = ['asOf', ...subjectMetadataKeys, ...Object.keys(builtInRuleFunctions)]
    const names = [...Object.keys(subject.facts), ...Object.keys(subject.terms ?? {})]
    for (const [place, name] of names.entries())
      if (taken.includes(name) || names.indexOf(name) !== place)
        createProblemReporter(`subject ${subject.name}`, problems)(name, 'nameTaken', {name})
  }
}

// Reads all editions of the standards, and reports everything that is wrong in their files at once.
import {readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {z} from 'zod'
import {
  CatalogueError,
  type CatalogueProblem,
  createProblemReporter,
  findClosestName,
  type ReportCatalogueProblem,
  reportSchemaIssues,
  ruleAuthorities,
  ruleCertainties,
} from '#core/rules'
import {addDays, isDay} from '#thai'

const text = z.string().trim().min(1, 'rules.load.empty')
const labels = z.strictObject({th: text, en: text})
const codeWithLabels = labels.extend({code: text})
const list = <T extends z.ZodType>(of: T) => z.array(of).min(1, 'rules.load.emptyList')
const day = z.string().refine(isDay, 'rules.load.day')

const scale = z.strictObject({
  certainty: z.enum(ruleCertainties),
  notApplicable: z.boolean(),
  levels: list(labels.extend({score: z.int().min(0)})),
  /**
   * How scores map to a suggested verdict. The total is taken as a percentage of the highest possible score, and the
   * highest band whose `from` it reaches applies.
   */
  conclusion: z.strictObject({
    by: z.literal('percent-of-highest'),
    bands: z.array(labels.extend({name: text, from: z.number().min(0).max(100)})),
  }),
})

/**
 * The schema of the file for one edition of the standards. `use`: whether the office is assessed by this edition, or it
 * only serves for comparison. `crosswalkTo`: the edition to which the codes in `crosswalk` belong.
 */
const editionSchema = z.strictObject({
  edition: text,
  name: labels,
  authority: z.enum(ruleAuthorities),
  use: z.enum(['assessment', 'crosswalk']),
  from: day,
  to: day.nullable(),
  citation: z.strictObject({instrument: text, facts: list(text), certainty: z.enum(ruleCertainties)}),
  note: labels,
  scale,
  parts: list(codeWithLabels),
  groups: list(codeWithLabels.extend({part: text})),
  crosswalkTo: text.nullable(),
  standards: list(
    codeWithLabels.extend({
      group: text,
      practices: list(codeWithLabels.extend({certainty: z.enum(ruleCertainties)})).optional(),
      crosswalk: list(text).optional(),
    }),
  ),
})

type EditionFile = z.infer<typeof editionSchema>

export type StandardsEditionSourceFile = {path: string; text: string}
type EditionContext = {file: EditionFile; report: ReportCatalogueProblem}

/**
 * Reads and validates all edition files in a directory.
 * @throws CatalogueError naming every wrong file and property
 */
export const loadStandardsEditions = (dir: string) =>
  parseStandardsEditions(
    readdirSync(dir)
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => ({path: `standards/${name}`, text: readFileSync(join(dir, name), 'utf8')})),
  )

/**
 * Parses and validates the contents of edition files.
 * @throws CatalogueError
 */
export function parseStandardsEditions(texts: readonly StandardsEditionSourceFile[]) {
  const problems: CatalogueProblem[] = []
  const read = texts.flatMap(({path, text}) => readFile(path, text, createProblemReporter(path, problems)) ?? [])
  for (const one of read) {
    checkCodes(one)
    checkCrosswalk(one, read)
    checkPeriod(one, read)
  }
  if (problems.length > 0) throw new CatalogueError(problems)
  return read.map(({file}) => buildEdition(file, read))
}

function readFile(path: string, text: string, report: ReportCatalogueProblem): EditionContext | null {
  let raw: unknown
  try {
    raw = JSON.parse(text)
  } catch (error) {
    report('', 'notJson', {reason: (error as Error).message})
    return null
  }
  const parsed = editionSchema.safeParse(raw, {reportInput: true})
  if (!parsed.success) {
    reportSchemaIssues(parsed.error, report)
    return null
  }
  const {edition} = parsed.data
  if (path !== `standards/${edition}.json`) report('edition', 'wrongPlace', {id: edition, place: `${edition}.json`})
  return {file: parsed.data, report}
}

/**
 * Validates the codes in a file of audit standards. Codes must be unique, each standard must refer to an existing
 * group, and each group to an existing part.
 */
function checkCodes({file, report}: EditionContext): void {
  checkUniqueCodes(file.parts, 'parts', report)
  checkUniqueCodes(file.groups, 'groups', report)
  checkUniqueCodes(file.standards, 'standards', report)
  const parts = codesOf(file.parts)
  const groups = codesOf(file.groups)
  for (const [at, {part}] of file.groups.entries()) checkCodeExists(part, parts, `groups[${at}].part`, report)
  for (const [at, standard] of file.standards.entries()) {
    checkCodeExists(standard.group, groups, `standards[${at}].group`, report)
    checkUniqueCodes(standard.practices ?? [], `standards[${at}].practices`, report)
  }
  const scores = file.scale.levels.map(({score}) => score)
  for (const [at, score] of scores.entries())
    if (scores.indexOf(score) !== at) report(`scale.levels[${at}].score`, 'sameCode', {code: score})
  const {bands} = file.scale.conclusion
  if (bands.length > 0 && !bands.some(({from}) => from === 0)) report('scale.conclusion.bands', 'noLowestBand')
}

function checkCrosswalk({file, report}: EditionContext, all: readonly EditionContext[]): void {
  const other = all.find((each) => each.file.edition === file.crosswalkTo)?.file
  if (file.crosswalkTo !== null && !other)
    checkCodeExists(
      file.crosswalkTo,
      all.map((each) => each.file.edition),
      'crosswalkTo',
      report,
    )
  const codes = other ? codesOf(other.standards) : []
  for (const [at, {crosswalk = []}] of file.standards.entries())
    for (const [place, code] of crosswalk.entries())
      if (other || file.crosswalkTo === null)
        checkCodeExists(code, codes, `standards[${at}].crosswalk[${place}]`, report)
}

/**
 * Validates the date range of an edition of the audit standards. Editions used for assessments must not overlap, so
 * that only one applies on any day.
 */
function checkPeriod({file, report}: EditionContext, all: readonly EditionContext[]): void {
  if (file.to !== null && file.to < file.from) report('to', 'endsBeforeStart', {from: file.from, to: file.to})
  const earlier = all
    .filter((each) => each.file.use === 'assessment' && file.use === 'assessment' && each.file !== file)
    .find((each) => each.file.from <= file.from && (each.file.to === null || each.file.to >= file.from))
  if (earlier) report('from', 'twoEditions', {other: earlier.file.edition, close: addDays(file.from, -1)})
}

const codesOf = (list: readonly {code: string}[]): string[] => list.map(({code}) => code)

function checkUniqueCodes(list: readonly {code: string}[], property: string, report: ReportCatalogueProblem): void {
  const codes = codesOf(list)
  for (const [at, code] of codes.entries())
    if (codes.indexOf(code) !== at) report(`${property}[${at}].code`, 'sameCode', {code})
}

function checkCodeExists(
  code: string,
  codes: readonly string[],
  property: string,
  report: ReportCatalogueProblem,
): void {
  if (codes.includes(code)) return
  const meant = findClosestName(code, codes)
  report(property, meant ? 'unknownCodeNear' : 'unknownCode', meant ? {code, meant} : {code})
}

/**
 * Builds an edition of the audit standards from its data file. The crosswalk, which maps standards between two
 * editions, is stored in only one of their files, so the reverse mapping is derived here. A standard that lists no
 * practices gets one practice with its own code and title. Depending on the edition, `groups` are principles or blocks
 * of a hundred standard numbers, and `parts` are domains or series. A code is unique only within its edition.
 */
function buildEdition({crosswalkTo, standards, ...file}: EditionFile, all: readonly EditionContext[]) {
  const pointing = all.map((each) => each.file).find((each) => each.crosswalkTo === file.edition)
  return {
    ...file,
    comparedWith: crosswalkTo ?? pointing?.edition ?? null,
    standards: standards.map(({practices, crosswalk, ...standard}) => ({
      ...standard,
      edition: file.edition,
      practices: practices ?? [
        {code: standard.code, th: standard.th, en: standard.en, certainty: file.citation.certainty},
      ],
      crosswalk:
        crosswalk ??
        codesOf((pointing?.standards ?? []).filter((other) => other.crosswalk?.includes(standard.code) ?? false)),
    })),
  }
}

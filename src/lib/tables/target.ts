// Checks the year, period and agency named in a table against the import's target.
import {addDays, addMonths, type Day, fiscalYearOf, formatMonth, monthOf, yearOf} from '#thai'
import type {DetectedTable} from './find-tables.ts'
import type {ImportTableDefinition, ImportTarget} from './form.ts'
import {
  ambiguousHeadingRank,
  doNotImportAnswer,
  findColumnChosenByUser,
  type Heading,
  userChosenHeadingMatchPenalty,
} from './headings.ts'
import {type Month, parseStatedPeriods, type StatedPeriods} from './periods.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import type {ImportAnswers, ImportRemark} from './reading.ts'
import {cleanCell, normaliseForMatching, truncateAndMaskIds} from './texts.ts'

/**
 * Preset answers for imports through the API, where no user can be asked. If a table names a different year, period or
 * agency from the expected one, it is imported anyway with a warning.
 */
export const unattendedImportAnswers: ImportAnswers = {target: 'readAnyway'}

const isUnattended = ({answers}: QuestionCollector): boolean => answers.target === unattendedImportAnswers.target

export const isTargetMismatchRemark = ({problem}: ImportRemark): boolean => problem.key === 'table.remark.otherTarget'

/**
 * The result of comparing a text with the import's target. `silent` means that it names no year, period or agency. On a
 * mismatch, `other` describes what was expected.
 */
type Verdict = 'silent' | 'agrees' | {other: Record<string, string>}

const isMonthOf = (day: Day, {month, year}: Month): boolean =>
  month === monthOf(day) && (year === null || year === yearOf(day) + 543)

/**
 * Compares the periods named in a text with the expected period. Returns one list of results for each way of naming a
 * period.
 */
function periodMatches(stated: StatedPeriods, {from, to, round}: NonNullable<ImportTarget['period']>) {
  const {lengths, halves, rounds, ranges, ends, isMonthly} = stated
  const length = ((monthOf(to) - monthOf(from) + 12) % 12) + 1
  const isHalf = (half: number) => monthOf(to) === (half === 1 ? 3 : 9)
  return [
    lengths.map((months) => months === length),
    halves.map(isHalf),
    rounds.map((number) => (round === undefined ? number <= 2 && isHalf(number) : number === round)),
    ranges.map((range) => isMonthOf(from, range.from) && isMonthOf(to, range.to)),
    // Offices also name a period after the month in which they report on it.
    ends.map((end) => isMonthOf(to, end) || isMonthOf(addDays(to, 1), end)),
    // A table titled as a monthly report is acceptable for a numbered reporting round, because its results are
    // cumulative. It is a mismatch when totals for a half-year are expected.
    isMonthly && round === undefined && halves.length + rounds.length + lengths.length === 0 ? [false] : [],
  ]
}

/**
 * Builds the import target for a date range: the period itself if it is at most six months, and otherwise the fiscal
 * year, whose table may have columns for both halves.
 */
export const buildPeriodImportTarget = (from: Day, to: Day): ImportTarget =>
  addMonths(from, 6) > to ? {period: {from, to}} : {fiscalYear: fiscalYearOf(to)}

/**
 * Returns the sheet name for a workbook exported for a period, so that the import can detect a copy uploaded for
 * another period.
 */
export const periodSheetName = (target: ImportTarget | undefined): string | undefined =>
  target?.period && [target.period.from, target.period.to].map((day) => formatMonth(day, 'th', 'short')).join(' - ')

/** Returns the fiscal years that a text names, alone or by the end of a range of months. */
const listFiscalYears = ({years, ranges}: StatedPeriods): number[] => [
  ...years,
  ...ranges.flatMap(({to}) => (to.year === null ? [] : to.year + (to.month >= 10 ? 1 : 0))),
]

/**
 * Builds the import target for an audit's table: the year in the table's `name` if it has exactly one, and otherwise
 * the audit's fiscal year and the year before.
 */
export function buildAuditImportTarget(fiscalYear: number, name = ''): ImportTarget {
  const [named, other] = new Set(listFiscalYears(parseStatedPeriods(name)))
  return named !== undefined && other === undefined ? {fiscalYear: named} : {fiscalYear, orYearBefore: true}
}

/**
 * For each agency named in a text, returns whether it is the expected one. If one name contains another, only the
 * longer counts: เกษตรและสหกรณ์จังหวัด is not สหกรณ์จังหวัด.
 */
function agencyMatches(text: string, {own, others}: NonNullable<ImportTarget['agency']>): boolean[] {
  const key = normaliseForMatching(text)
  const named = [...own, ...others].filter((name) => key.includes(name))
  return named
    .filter((name) => !named.some((longer) => longer !== name && longer.includes(name)))
    .map((name) => own.includes(name))
}

/**
 * Compares texts with the import's target. Texts that name several years, periods or agencies match if the expected one
 * is among them.
 */
function compareWithTarget(texts: readonly string[], target: ImportTarget): Verdict {
  const {fiscalYear, orYearBefore, period, agency} = target
  const text = texts.map((each) => each.slice(0, 250)).join(' | ')
  const stated = parseStatedPeriods(text)
  const checks: {matches: boolean[]; other: Record<string, string>}[] = []
  if (period)
    for (const matches of periodMatches(stated, period))
      checks.push({matches, other: {respect: 'period', from: period.from, to: period.to}})
  const year = fiscalYear ?? (period && fiscalYearOf(period.to))
  if (year !== undefined) {
    const expected = orYearBefore ? [year, year - 1] : [year]
    const other = {respect: 'year', year: String(year)}
    checks.push({matches: listFiscalYears(stated).map((each) => expected.includes(each)), other})
  }
  if (agency) checks.push({matches: agencyMatches(text, agency), other: {respect: 'agency', agency: agency.name}})
  const made = checks.filter(({matches}) => matches.length > 0)
  return made.find(({matches}) => !matches.includes(true)) ?? (made.length > 0 ? 'agrees' : 'silent')
}

const agencyHeading = /^(?:หน่วยงาน|ส่วนราชการ|หน่วยรับตรวจ|agency)$/
const periodHeading = /^(?:ปีงบประมาณ|รอบ(?:ที่|การประเมิน)?|ครั้งที่|งวด)$/

/**
 * Finds the columns in which every row has the same agency, year or period, and returns their text. Such a column
 * describes the whole table, so it is checked in the same way as a title.
 */
function constantColumns({headings, rows}: DetectedTable, {agency, period}: ImportTarget): string[] {
  return headings.flatMap(({at, label, meanings}) => {
    const key = normaliseForMatching(label)
    // If the period column is itself imported, the import checks each row's period.
    const isOfPeriod = period && meanings.length === 0 && periodHeading.test(key)
    if (!isOfPeriod && !(agency && agencyHeading.test(key))) return []
    const [text, other] = new Set(rows.map(({cells}) => cleanCell(cells[at])).filter((cell) => cell && cell !== label))
    return text === undefined || other !== undefined ? [] : `${label} ${text}`
  })
}

/**
 * Returns the file name if it suggests that the file is for the wrong year, period or agency. Returns nothing if the
 * file name, read together with the table's own text, is consistent with the expected ones.
 */
function nameAsTitle({titles, sheet, headings}: DetectedTable, target: ImportTarget, fileName: string): string[] {
  const name = fileName.replace(/\.[a-z]+$/i, '').replaceAll('_', ' ')
  const texts = [name, sheet.name, ...titles, ...headings.map(({label}) => label)]
  return typeof compareWithTarget(texts, target) === 'string' ? [] : [name]
}

/** Whether a table should be imported. If it names another year, period or agency, the user must confirm it first. */
export function confirmTableMatchesImportTarget(
  table: DetectedTable,
  {target}: ImportTableDefinition,
  asking: QuestionCollector,
  fileName: string,
): boolean {
  if (!target) return true
  const {sheet, titles, head, rows} = table
  // Check the sheet's name separately, because sheets are often copied with an outdated title.
  for (const texts of [titles, [sheet.name], constantColumns(table, target), nameAsTitle(table, target, fileName)]) {
    const verdict = compareWithTarget(texts, target)
    if (typeof verdict === 'string') continue
    const text = texts.find((each) => typeof compareWithTarget([each], target) !== 'string') ?? texts.join(' ')
    const values = {...verdict.other, text: truncateAndMaskIds(text, 200)}
    const question = {
      id: `target:${sheet.name}:${head[0]?.row ?? 0}`,
      asks: buildImportMessage('ask.otherTitle', values),
      choices: () => buildTranslatedAnswerChoices('readAnyway', doNotImportAnswer),
    }
    const answer = asking.ask(question, rows.length, isUnattended(asking) ? 'readAnyway' : null)
    if (answer === 'readAnyway') asking.remark(buildImportMessage('remark.otherTarget', values))
    if (answer === doNotImportAnswer) asking.remark(buildImportMessage('remark.answeredOtherTarget', values))
    return answer === 'readAnyway'
  }
  return true
}

const keyWithoutPeriod = ({label}: Heading): string => normaliseForMatching(parseStatedPeriods(label).rest)
const withoutDigits = ({label}: Heading): string => normaliseForMatching(label).replace(/\d/g, '')

/**
 * Picks the columns for the import's target, if a table has columns for several periods or agencies. A column for
 * another target is never imported without asking. Answers about these columns apply only to the current file.
 */
export function selectColumnsForImportTarget(
  table: DetectedTable,
  {target, columns}: ImportTableDefinition,
  asking: QuestionCollector,
): DetectedTable {
  if (!target) return table
  const {answers} = asking
  const judged = table.headings.map((heading) => ({heading, verdict: compareWithTarget([heading.label], target)}))
  const ofOthers = judged.flatMap(({heading, verdict}) => (typeof verdict === 'string' ? [] : heading))
  const savedMeanings = ({id, meanings}: Heading) => (answers[id] === doNotImportAnswer ? [] : meanings)
  /**
   * Whether a heading differs from another heading only by a number, like `ผล 1` and `ผล 2` (result 1 and 2). Such
   * columns may belong to different periods, although the headings name none.
   */
  const isInSeries = (heading: Heading) =>
    target.period !== undefined &&
    !isUnattended(asking) &&
    withoutDigits(heading) !== '' &&
    table.headings.some((other) => other !== heading && withoutDigits(other) === withoutDigits(heading))
  function forThisFile(heading: Heading, meanings: Heading['meanings']): Heading {
    const id = `${heading.id}:once`
    const answered = findColumnChosenByUser(columns, answers[id])
    return {
      ...heading,
      id,
      isVague: true,
      meanings: answered ? [{column: answered, rank: userChosenHeadingMatchPenalty}] : meanings,
    }
  }
  const fitting = judged.map(({heading, verdict}) => {
    if (typeof verdict !== 'string') return null
    if (verdict === 'silent') return isInSeries(heading) ? forThisFile(heading, heading.plainMeanings) : heading
    // Reuse the user's saved column choices across periods. A choice made in April for `ผลจริง 6 เดือน` (6-month
    // result) also applies in July to `ผลจริง 9 เดือน` (9-month result).
    const siblings = ofOthers.filter((other) => keyWithoutPeriod(other) === keyWithoutPeriod(heading))
    return forThisFile(
      heading,
      [heading, ...siblings].map(savedMeanings).find(({length}) => length > 0) ?? heading.plainMeanings,
    )
  })
  const isGiven = ({column}: Heading['meanings'][number]) =>
    fitting.some((each) => each && answers[each.id] !== doNotImportAnswer && each.meanings[0]?.column === column)
  const headings = judged.map(({heading, verdict}, at): Heading => {
    if (typeof verdict === 'string') return fitting[at] ?? heading
    const values = {...verdict.other, text: heading.label}
    const meanings = savedMeanings(heading).some(isGiven) ? [] : savedMeanings(heading)
    const doubted = meanings.map(({column}) => ({column, rank: ambiguousHeadingRank}))
    return {...forThisFile(heading, isUnattended(asking) ? meanings : doubted), otherTarget: values}
  })
  return {...table, headings}
}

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
import {type Month, type PeriodsMentionedInText, parseStatedPeriods} from './periods.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import {cleanCell, normaliseForMatching, truncateAndMaskIds} from './texts.ts'

/**
 * Whether a text in an uploaded file names the year, period or agency that the import is for. `silent` means that the
 * text names none of these. On a mismatch, `other` describes what was expected.
 */
type Verdict = 'silent' | 'agrees' | {other: Record<string, string>}

const isMonthOf = (day: Day, {month, year}: Month): boolean =>
  month === monthOf(day) && (year === null || year === yearOf(day) + 543)

/**
 * Checks whether each period mentioned in a spreadsheet's text matches the period being imported. Returns one list of
 * booleans for each type of mention, such as '9 months', 'first half' or 'round 2'.
 */
function periodMatches(stated: PeriodsMentionedInText, {from, to, round}: NonNullable<ImportTarget['period']>) {
  const {lengths, halves, rounds, ranges, ends, isMonthly} = stated
  const length = ((monthOf(to) - monthOf(from) + 12) % 12) + 1
  const isHalf = (half: number) => monthOf(to) === (half === 1 ? 3 : 9)
  return [
    lengths.map((months) => months === length),
    halves.map(isHalf),
    rounds.map((number) => (round === undefined ? number <= 2 && isHalf(number) : number === round)),
    ranges.map((range) => isMonthOf(from, range.from) && isMonthOf(to, range.to)),
    // Also accept the month after the period ends, because some offices name the month in which they report. For
    // example, April matches a period that ends on 31 March.
    ends.map((end) => isMonthOf(to, end) || isMonthOf(addDays(to, 1), end)),
    // The table's title calls it a monthly report. Treat that as the wrong period if the import expects half-year
    // totals. Accept it if the import is for a numbered reporting round, because those results are cumulative.
    isMonthly && round === undefined && halves.length + rounds.length + lengths.length === 0 ? [false] : [],
  ]
}

/**
 * Determines which period an uploaded table is expected to cover. A date range of up to six months is used as it is. A
 * longer range becomes its fiscal year, because a yearly table may have a column for each half.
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
const listFiscalYears = ({years, ranges}: PeriodsMentionedInText): number[] => [
  ...years,
  ...ranges.flatMap(({to}) => (to.year === null ? [] : to.year + (to.month >= 10 ? 1 : 0))),
]

/**
 * Returns the fiscal year that a table imported for an audit is expected to cover. If the table's `name` mentions
 * exactly one year, that year is expected. Otherwise both the audit's fiscal year and the year before are accepted.
 */
export function buildAuditImportTarget(fiscalYear: number, name = ''): ImportTarget {
  const [named, other] = new Set(listFiscalYears(parseStatedPeriods(name)))
  return named !== undefined && other === undefined ? {fiscalYear: named} : {fiscalYear, orYearBefore: true}
}

/**
 * Returns one boolean for each agency named in the text: true if it is the agency that the import is for. A name that
 * is part of a longer matching name is ignored. For example, เกษตรและสหกรณ์จังหวัด (agriculture and cooperatives
 * office) does not also count as สหกรณ์จังหวัด (cooperatives office).
 */
function agencyMatches(text: string, {own, others}: NonNullable<ImportTarget['agency']>): boolean[] {
  const key = normaliseForMatching(text)
  const named = [...own, ...others].filter((name) => key.includes(name))
  return named
    .filter((name) => !named.some((longer) => longer !== name && longer.includes(name)))
    .map((name) => own.includes(name))
}

/**
 * Checks whether texts from an imported file name the expected year, period and agency (`target`). If they name
 * several, it is enough that the expected one is among them.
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
    // Consider a 'period' column here only if it is not one of the imported columns. If it is imported, the period is
    // already validated row by row.
    const isOfPeriod = period && meanings.length === 0 && periodHeading.test(key)
    if (!isOfPeriod && !(agency && agencyHeading.test(key))) return []
    const [text, other] = new Set(rows.map(({cells}) => cleanCell(cells[at])).filter((cell) => cell && cell !== label))
    return text === undefined || other !== undefined ? [] : `${label} ${text}`
  })
}

/**
 * Returns the file name in an array, so that it is checked like a table title for a wrong year, period or agency. The
 * array is empty if the name, read together with the table's own titles and headings, fits what the import expects.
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
    const answer = asking.ask(question, rows.length)
    if (answer === 'readAnyway') asking.remark(buildImportMessage('remark.otherTarget', values))
    if (answer === doNotImportAnswer) asking.remark(buildImportMessage('remark.answeredOtherTarget', values))
    return answer === 'readAnyway'
  }
  return true
}

const keyWithoutPeriod = ({label}: Heading): string => normaliseForMatching(parseStatedPeriods(label).rest)
const withoutDigits = ({label}: Heading): string => normaliseForMatching(label).replace(/\d/g, '')

/**
 * A spreadsheet may have columns for several periods or agencies. This picks the columns for the one being imported,
 * and never takes another's column without asking the user. The user's answers apply only to the current file.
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
    return {...forThisFile(heading, doubted), otherTarget: values}
  })
  return {...table, headings}
}

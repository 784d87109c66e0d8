// Offers what people wrote in last year's annual report. The lines that Mukda proposed then are left out, because they
// state last year's figures.
import type {Deps, Reader, Translate} from '#core'
import type {Message} from '#lib'
import {listOwnLines} from '#services/proposed-texts'
import {arabicDigits} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {findAnnualReportByYear} from './annual-report.store.ts'
import {annualReportTexts} from './annual-report.texts.ts'
import {isAnnualReportFromPaper, type WrittenAnnualReportPart, writtenAnnualReportParts} from './annual-report.ts'

type LinesByPart = ReadonlyMap<WrittenAnnualReportPart, string[]>

async function readOwnLines(deps: Deps, db: Reader, row: AnnualAuditReportTable): Promise<LinesByPart> {
  const bases = new Map((await annualReportTexts.read(deps, db, row)).map(({part, basis}) => [part, basis]))
  return new Map(writtenAnnualReportParts.map((part) => [part, listOwnLines(row[part], bases.get(part) ?? null)]))
}

export async function readLastYearLines(deps: Deps, db: Reader, row: AnnualAuditReportTable): Promise<LinesByPart> {
  const last = await findAnnualReportByYear(db, row.unitId, row.fiscalYear - 1)
  // A report that was recorded from paper may keep the texts of a draft that was never signed.
  return last && !isAnnualReportFromPaper(last) ? readOwnLines(deps, db, last) : new Map()
}

export const listMissingLines = (text: string | null, lines: readonly string[] = []): string[] =>
  lines.filter((line) => !text?.split(/\r?\n/).includes(line))

/** Asks about each part that names last year's fiscal year, if last year's own text of that part named it too. */
export async function listLastYearQuestions(deps: Deps, row: AnnualAuditReportTable, t: Translate): Promise<Message[]> {
  const year = row.fiscalYear - 1
  const namesYear = (lines: string[] = []) => arabicDigits(lines.join('\n')).match(/\d+/g)?.includes(String(year))
  const last = await readLastYearLines(deps, deps.db, row)
  const current = await readOwnLines(deps, deps.db, row)
  return writtenAnnualReportParts
    .filter((part) => namesYear(last.get(part)) && namesYear(current.get(part)))
    .map((part) => ({key: 'annualReport.lastYear.question', values: {part: t(`annualReport.part.${part}`), year}}))
}

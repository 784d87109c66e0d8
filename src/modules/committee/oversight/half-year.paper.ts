// รายงานผลการสอดส่องรอบ 6 เดือน: the half-yearly report of a committee of good governance, drawn from its records.
import {translator} from '#core'
import {addDays, addMonths, type Day, fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import type {CommitteeTable} from '../tables.ts'
import {addresseeName, formatHandwrittenChangesNote} from './letter.page.ts'
import {filterVisitsWithUnreportedFindings, type LetterWithDocument} from './letter.ts'
import {oversightYearPath, splitVisitorNames} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable, OversightVisitTable} from './tables.ts'

const thai = translator('th')

export type FiscalYearHalf = 1 | 2

/** Returns the date range of half a fiscal year: 1 October to 31 March, or 1 April to 30 September. */
function halfYearRange(year: number, half: FiscalYearHalf): {from: Day; to: Day} {
  const middle = addMonths(fiscalYearStart(year), 6)
  return half === 1 ? {from: fiscalYearStart(year), to: addDays(middle, -1)} : {from: middle, to: fiscalYearEnd(year)}
}

/**
 * The data for a committee's half-yearly oversight report. `projects`, `visits` and `letters` are not filtered by date
 * yet. The report itself selects those that fall in its half year.
 */
export type HalfYearReportData = {
  committee: CommitteeTable
  year: number
  projects: readonly OversightProjectTable[]
  visits: readonly OversightVisitTable[]
  letters: readonly LetterWithDocument[]
  half: FiscalYearHalf
  chair: string | null
  today: Day
}

const formatLongDate = (day: Day) => formatDay(day, 'th', 'long')

export function buildHalfYearReport({committee, year, half, chair, today, ...all}: HalfYearReportData) {
  const {from, to} = halfYearRange(year, half)
  const within = (day: Day) => day >= from && day <= to
  const visits = all.visits.filter(({visitedOn}) => within(visitedOn)).reverse()
  // Letters and answers are shown as of the end of the half year, whenever the report is printed.
  const sent = all.letters
    .filter(({sentOn}) => sentOn <= to)
    .map((row) => (row.answeredOn && row.answeredOn > to ? {...row, answeredOn: null} : row))
  const letters = sent.filter(({sentOn}) => within(sentOn)).reverse()
  const touched = new Set([...visits, ...letters].map(({projectId}) => projectId))
  const projects = all.projects.filter(({id, fiscalYear}) => fiscalYear === year || touched.has(id))
  const visited = new Set(visits.map(({projectId}) => projectId))
  const answered = letters.filter(({answeredOn}) => answeredOn !== null).length
  return {
    title: `รายงานผลการสอดส่องรอบ 6 เดือน ${committee.name}`,
    crumbs: [],
    back: oversightYearPath(committee.id, year),
    head: 'รายงานผลการสอดส่องรอบ 6 เดือน',
    committee: committee.name,
    period: `ปีงบประมาณ พ.ศ. ${year} ตั้งแต่วันที่ ${formatLongDate(from)} ถึงวันที่ ${formatLongDate(to)}`,
    summary:
      `มีโครงการในแผนสอดส่อง ${projects.length} โครงการ ในรอบนี้คณะกรรมการสอดส่อง ${touched.size} โครงการ ` +
      `ลงพื้นที่ ${visits.length} ครั้ง ใน ${visited.size} โครงการ ` +
      `มีหนังสือให้ข้อเสนอแนะหรือแจ้งสิ่งที่พบ ${letters.length} ฉบับ ได้รับคำตอบแล้ว ${answered} ฉบับ` +
      (today < to ? ` ทั้งนี้ เป็นข้อมูล ณ วันที่ ${formatLongDate(today)} ซึ่งยังไม่สิ้นสุดรอบ` : ''),
    projects: projects.map(({id, name, agency, budgetSource, budget}, at) => ({
      place: at + 1,
      name,
      agency,
      budgetSource: budgetSource ?? '-',
      budget,
      visits: visits.filter(({projectId}) => projectId === id).length,
    })),
    details: projects
      .filter(({id}) => touched.has(id))
      .map((project) => ({
        name: project.name,
        visits: visits.filter(({projectId}) => projectId === project.id).map((visit) => describeVisit(visit, sent)),
        letters: letters
          .filter(({projectId}) => projectId === project.id)
          .map((letter) => describeLetter(letter, project)),
      })),
    chair,
  }
}

function describeVisit(visit: OversightVisitTable, letters: readonly OversightLetterTable[]) {
  const owed =
    filterVisitsWithUnreportedFindings([visit], letters).length > 0
      ? ' ยังไม่ได้แจ้งผู้ว่าราชการจังหวัดหรือหัวหน้าหน่วยงานภายในรอบนี้'
      : ''
  return {
    head: `ลงพื้นที่วันที่ ${formatLongDate(visit.visitedOn)}`,
    visitors: `ผู้ลงพื้นที่ ${splitVisitorNames(visit.visitors).join(', ')}`,
    observations: visit.observations,
    found: visit.found === 'nothing' ? null : `${thai(`oversight.found.${visit.found}`)}${owed}`,
  }
}

const describeLetter = (row: LetterWithDocument, project: OversightProjectTable) => ({
  head:
    `${thai(row.visitId ? 'oversight.notice.one' : 'oversight.advice.one')} ถึง${addresseeName(row, project, thai)} ` +
    `หนังสือที่ ${row.letter} ลงวันที่ ${formatLongDate(row.sentOn)}`,
  text: row.text,
  caveat: formatHandwrittenChangesNote(row, thai),
  answer:
    row.answeredOn === null ? 'ยังไม่ได้รับคำตอบภายในรอบนี้' : `คำตอบวันที่ ${formatLongDate(row.answeredOn)}: ${row.answer}`,
})

// Reads the internal audit figures that appear on more than one page, so that tests can compare them.
import type {OverviewCard} from '#services/briefing'
import {type Day, fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import type {Client} from '../../app.ts'

/** Values keyed by the figure's name, and then by the page or document that shows it. */
export type FiguresByPage = Record<string, Record<string, number>>

export const pageText = async (client: Client, path: string): Promise<string> =>
  (await client.get(path)).text.replace(/[\u200b\u2060]/g, '').replace(/(?:<[^>]*>|\s)+/g, ' ')

const numberIn = (text: string | null | undefined) => Number(/\d[\d,.]*/.exec(text ?? '')?.[0].replaceAll(',', '') ?? 0)

/** Returns the number that follows a label in the text, or 0 if the label is missing. */
const after = (text: string, label: string) => numberIn(new RegExp(`${label} ([\\d,.]+)`).exec(text)?.[1])

const sum = (numbers: number[]) => Math.round(numbers.reduce((all, each) => all + each, 0) * 100) / 100

async function itemsAt<Item>(client: Client, path: string): Promise<Item[]> {
  const {items, pager} = (await client.getJson(path)).json()
  const next = pager?.next
  return [...items, ...(next ? await itemsAt<Item>(client, next) : [])]
}

/** Returns the path of the year's annual report, creating the report if needed. */
async function annualReportOf(chief: Client, year: number): Promise<string> {
  await chief.post('/audit/annual-reports', {year: String(year)})
  const reports = await itemsAt<{name: string; href: string}>(chief, '/audit/annual-reports')
  return reports.find(({name}) => name.includes(String(year)))?.href ?? ''
}

/**
 * Reads each audit figure from every page that shows it. The overview is read as the governor, and the other pages as
 * the chief auditor.
 */
export async function readAuditFigures(chief: Client, governor: Client, today: Day): Promise<FiguresByPage> {
  const year = fiscalYearOf(today)
  const model = async (path: string, client = chief) => (await client.getJson(path)).json()
  const report = await annualReportOf(chief, year)
  const [from, to] = [fiscalYearStart(year), today].map((day) => formatDay(day, 'th', 'numeric'))
  const followUp = await pageText(chief, `/audit/findings/report?from=${from}&to=${to}`)
  const paper = await pageText(chief, `${report}/print`)
  const annual = await pageText(chief, report)
  const board = await model('/audit/findings')
  const cards: OverviewCard[] = (await model('/overview', governor)).cards
  const [findings, audits] = ['findings', 'engagements'].map((name) => cards.find(({id}) => id === name))
  const listed = (query: string) => itemsAt<{href: string; toReturn?: number | null}>(chief, `/audit/findings?${query}`)
  const tile = (tiles: {href: string; value: string}[], what: string) =>
    numberIn(tiles.find(({href}) => href === `/audit/findings?what=${what}`)?.value)
  const onBoard = async (what: string) => ({
    tile: tile(board.quickFilters, what),
    list: (await listed(`what=${what}`)).length,
  })
  const open = await listed('')
  const withMoney = (await listed('state=all&columns=toReturn')).filter(({toReturn}) => toReturn)
  const owed = (text: string) => after(text, text.includes('ค้างส่งคืน') ? 'ค้างส่งคืน' : 'ต้อง(?:ส่ง|เรียก)คืน')
  const sheets = await Promise.all(withMoney.map(({href}) => pageText(chief, `${href}/print`)))
  const engagements = await model('/audit/engagements')
  const {audits: outcomes, unreturned} = await model(report)
  const inTime = 'หลังปฏิบัติงานเสร็จ'
  const inBoth = (label: string) => ({
    annualPage: after(annual, `${label}(?: \\(\\S+\\))?`),
    annualPaper: after(paper, label),
  })
  return {
    openFindings: {
      overview: numberIn(findings?.figure),
      board: numberIn(board.lead),
      list: open.length,
      followUp: after(followUp, 'อยู่ระหว่างติดตาม'),
      ...inBoth('ยังไม่ยุติทั้งหมด'),
    },
    openFindingsOfOthers: {list: (await listed('origin=others')).length, annualPaper: after(paper, 'หน่วยงานอื่นตรวจพบ')},
    overdueFindings: {
      ...(await onBoard('overdue')),
      overview: numberIn(findings?.late?.label),
      followUp: after(followUp, 'ในจำนวนนี้เกินกำหนด'),
    },
    unansweredFindings: {...(await onBoard('response')), followUp: after(followUp, 'หน่วยรับตรวจยังไม่ได้ชี้แจง')},
    findingsDueSoon: await onBoard('soon'),
    repliesOwed: await onBoard('reply'),
    findingsToVerify: await onBoard('verification'),
    extensionsAsked: await onBoard('extension'),
    findingsToClose: {
      ...(await onBoard('closure')),
      followUp: after(followUp, 'นี้ยืนยันผลแล้ว รอยุติ'),
      annualPaper: after(paper, 'รอยุติ'),
    },
    openTorts: {
      tile: numberIn(board.quickFilters.find(({href}: {href: string}) => href === '/audit/torts')?.value),
      list: (await itemsAt(chief, '/audit/torts')).length,
    },
    moneyOwed: {
      findings: sum(sheets.map(owed)),
      followUp: after(followUp, 'รวมเงินค้างส่งคืน'),
      annualPage: sum(unreturned.map(({value}: {value: string}) => numberIn(value))),
      annualPaper: after(paper, 'รวมเงินค้างส่งคืน'),
    },
    tortOwed: {
      list: sum((await itemsAt<{outstanding: number}>(chief, '/audit/torts')).map((it) => it.outstanding / 100)),
      followUp: after(followUp, 'รวมคงค้างทางละเมิด'),
      ...inBoth('รวมคงค้างทางละเมิด'),
    },
    tortBeyondFindings: {followUp: after(followUp, 'นอกเงินค้างส่งคืน'), ...inBoth('นอกเงินค้างส่งคืน')},
    audits: {
      overview: numberIn(audits?.figure),
      list: engagements.items.length + engagements.unopened.length,
      annualPage: outcomes.filter(({origin}: {origin: string}) => /^(ตาม|นอก)แผน/.test(origin)).length,
    },
    auditsBegun: {overview: numberIn(audits?.unit), ...inBoth('เปิดตรวจ')},
    auditsReported: {overview: numberIn(audits?.chart?.rows[0]?.value), ...inBoth('รายงานแล้ว')},
    reportsInTime: inBoth(inTime),
    reportsDue: inBoth(`${inTime} \\d+ จาก`),
    reportsOverdue: {
      annualPaper: after(paper, 'พ้นกำหนดแล้วยังไม่ได้เสนอรายงาน'),
      annualPage: annual.split('ซึ่งครบกำหนดเมื่อ').length - 1,
    },
  }
}

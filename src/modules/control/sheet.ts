// Builds the Ministry of Finance's internal control forms for printing. Like all official documents, they are always in
// Thai.

import {type Reader, type Translate, translator} from '#core'
import {cell, type DocumentBlock, heading, lines, nameLine, shownBlocks} from '#services/approvals'
import {type Drawn, type Note, readSignatureLines, signerNote} from '#services/documents'
import {isSourceConfirmed} from '#services/settings'
import {type Day, fiscalYearEnd, formatDay} from '#thai'
import {fiveComponents} from './control.ts'
import type {Components, RowTable} from './tables.ts'

export const sheetView = 'control/print'

/** The whole text of a form that exists only on paper. Archived forms are recognised by it, so it must not change. */
export const seeScan = 'จัดทำและลงนามบนกระดาษ เนื้อหาเป็นไปตามไฟล์สแกนที่แนบไว้กับรายงาน'

/**
 * One form in a printed document. `form` is the form's code in the upper right corner, and `wide` selects landscape.
 */
export type Leaf = {form: string | null; head: string[]; to?: string; blocks: DocumentBlock[]; wide?: true}

/**
 * The signature block of a form. Without the date `on`, the form is marked as a draft, unless `isUp` says that it was
 * submitted and may be signed by hand. `signature` holds JSON lines, and `post` is printed under the line until someone
 * signs.
 */
type Signing = {name?: string | null; signature: string | null; on: Day | null; post: string; isUp?: boolean}

/** Warns that the wording of the ปค. forms is unchecked, until the office confirms it. The warning is printed with an unsigned form. */
export async function uncheckedFormNotes(db: Reader, t: Translate, isUnsigned: boolean): Promise<Note[]> {
  if (await isSourceConfirmed(db, 'control.formsChecked')) return []
  const key = 'control.recalled'
  return [isUnsigned ? signerNote(t, {key}) : {text: t(key), href: null}]
}

export const longDay = (day: Day): string => formatDay(day, 'th', 'long')
export const shortDay = (day: Day | null): string | null => day && formatDay(day, 'th', 'short')
export const yearEnd = (fiscalYear: number): string => longDay(fiscalYearEnd(fiscalYear))
export const thai = (key: string): string => translator('th')(`control.${key}`)
export const stacked = (...texts: (string | null | undefined)[]): string => texts.filter(Boolean).join('\n')

export const table = (head: string[], rows: (string | null)[][]): DocumentBlock => ({
  kind: 'table',
  head: head.map(cell),
  rows: rows.map((row) => row.map((text) => cell(text || '-'))),
})

export function sheetOf(
  title: string,
  back: string,
  leaves: Leaf[],
  {signature, on, post, name, isUp}: Signing,
): Drawn {
  const signed = {
    draft: on === null && !isUp,
    signature: on && signature ? readSignatureLines(signature) : [nameLine(name), post],
    date: on ? longDay(on) : '.'.repeat(32),
  }
  const model = {
    title,
    crumbs: [],
    back,
    leaves: leaves.map(({to = null, wide = false, blocks, ...leaf}) => ({
      ...{...leaf, ...signed, to, wide},
      blocks: shownBlocks(blocks),
    })),
  }
  return {model, named: []}
}

const period = (fiscalYear: number) => `สำหรับระยะเวลาดำเนินงานสิ้นสุดวันที่ ${yearEnd(fiscalYear)}`

export const formFour = (name: string, input: Components & {fiscalYear: number}): Leaf => ({
  form: 'แบบ ปค.4',
  head: [name, 'รายงานการประเมินองค์ประกอบของการควบคุมภายใน', period(input.fiscalYear)],
  blocks: [
    table(
      ['องค์ประกอบของการควบคุมภายใน', 'ผลการประเมิน/ข้อสรุป'],
      fiveComponents.map((component) => [thai(`field.${component}`), input[component]]),
    ),
    heading('ผลการประเมินโดยรวม'),
    ...lines(input.conclusion),
  ],
})

/** A row of the printed form ปค.5. `agency` is set in the province's merged form. */
export type SheetRow = Omit<RowTable, 'recordedAt' | 'recordedByName' | 'version'> & {agency?: string}

export function formFive(name: string, fiscalYear: number, rows: readonly SheetRow[]): Leaf {
  const followed = rows.filter(({earlierImprovement}) => earlierImprovement !== null)
  const followUp = table(
    ['ภารกิจ/ความเสี่ยง', 'การปรับปรุงที่กำหนดไว้ในปีก่อน', 'สถานะการดำเนินการ', 'ผลการติดตาม'],
    followed.map((row) => [
      stacked(row.process, row.risk, row.agency),
      row.earlierImprovement,
      row.progress && thai(`progress.${row.progress}`),
      row.progressWords,
    ]),
  )
  return {
    form: 'แบบ ปค.5',
    wide: true,
    head: [name, 'รายงานการประเมินผลการควบคุมภายใน', period(fiscalYear)],
    blocks: [
      table(
        [
          'ภารกิจตามกฎหมายหรือแผน/วัตถุประสงค์',
          ...['risk', 'control', 'evaluation', 'remaining', 'improvement'].map((column) => thai(`field.${column}`)),
          'หน่วยงานที่รับผิดชอบ/กำหนดเสร็จ',
        ],
        rows.map((row, at) => [
          `${at + 1}. ${row.process}`,
          ...[row.risk, row.control, row.evaluation, row.remaining, row.improvement],
          stacked(row.agency, row.owner, shortDay(row.dueOn)),
        ]),
      ),
      ...(followed.length > 0 ? [heading('การติดตามผลการปรับปรุงการควบคุมภายในของปีก่อน'), followUp] : []),
    ],
  }
}

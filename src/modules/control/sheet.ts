// Builds the Ministry of Finance's internal control forms for printing. Like all official documents, they are always in
// Thai.

import {type Reader, type Translate, translator} from '#core'
import {documentCell, headingBlock, linesToBlocks} from '#services/approvals'
import {type BuiltDocument, type DocumentBlock, type DocumentNote, signerNote, toBlockViews} from '#services/documents'
import {isBuiltInTextVerified} from '#services/settings'
import {type Day, fiscalYearEnd, formatDay} from '#thai'
import {internalControlComponents} from './control.ts'
import type {ControlComponents, ControlRowTable} from './tables.ts'

export const controlPrintViewName = 'control/print'

/**
 * The placeholder text that refers to the scan of a form which exists only on paper. The code recognises such forms in
 * the archive by this exact text, so it must not change.
 */
export const paperOnlyFormPlaceholder = 'จัดทำและลงนามบนกระดาษ เนื้อหาเป็นไปตามไฟล์สแกนที่แนบไว้กับรายงาน'

/**
 * One form in a printed document. `form` is the form's code in the upper right corner, and `wide` selects landscape.
 */
export type ControlFormPage = {form: string | null; head: string[]; to?: string; blocks: DocumentBlock[]; wide?: true}

/**
 * The signature block of a printed form. `on` is the date of signing. An unsigned form is marked as a draft, unless
 * `isUp` is true, meaning that it has been submitted and may be signed by hand. `signature` holds the signer's name and
 * title lines. Until the form is signed, the lines in `unsigned` are printed instead.
 */
type Signing = {signature: string[] | null; on: Day | null; unsigned: string[]; isUp?: boolean}

/**
 * Builds a warning that the wording of Mukda's internal control (ปค.) forms has not been verified. It appears until the
 * office confirms the wording, and is printed with any unsigned form.
 */
export async function buildUnverifiedWordingWarnings(
  db: Reader,
  t: Translate,
  isUnsigned: boolean,
): Promise<DocumentNote[]> {
  if (await isBuiltInTextVerified(db, 'control.formsChecked')) return []
  const key = 'control.recalled'
  return [isUnsigned ? signerNote(t, {key}) : {text: t(key), href: null}]
}

export const formatLongThaiDate = (day: Day): string => formatDay(day, 'th', 'long')
export const formatShortThaiDate = (day: Day | null): string | null => day && formatDay(day, 'th', 'short')
export const formatFiscalYearEnd = (fiscalYear: number): string => formatLongThaiDate(fiscalYearEnd(fiscalYear))
export const getThaiInternalControlMessage = (key: string): string => translator('th')(`control.${key}`)
export const joinNonEmptyLines = (...texts: (string | null | undefined)[]): string => texts.filter(Boolean).join('\n')

export const textTableBlock = (head: string[], rows: (string | null)[][]): DocumentBlock => ({
  kind: 'table',
  head: head.map(documentCell),
  rows: rows.map((row) => row.map((text) => documentCell(text || '-'))),
})

export function buildControlDocument(
  title: string,
  back: string,
  leaves: ControlFormPage[],
  {signature, on, unsigned, isUp}: Signing,
): BuiltDocument {
  const signed = {
    draft: on === null && !isUp,
    signature: on && signature ? signature : unsigned,
    date: on ? formatLongThaiDate(on) : '.'.repeat(32),
  }
  const model = {
    title,
    crumbs: [],
    back,
    leaves: leaves.map(({to = null, wide = false, blocks, ...leaf}) => ({
      ...{...leaf, ...signed, to, wide},
      blocks: toBlockViews(blocks),
    })),
  }
  return {model, named: []}
}

const period = (fiscalYear: number) => `สำหรับระยะเวลาดำเนินงานสิ้นสุดวันที่ ${formatFiscalYearEnd(fiscalYear)}`

export const buildControlComponentsForm = (
  name: string,
  input: ControlComponents & {fiscalYear: number},
): ControlFormPage => ({
  form: 'แบบ ปค.4',
  head: [name, 'รายงานการประเมินองค์ประกอบของการควบคุมภายใน', period(input.fiscalYear)],
  blocks: [
    textTableBlock(
      ['องค์ประกอบของการควบคุมภายใน', 'ผลการประเมิน/ข้อสรุป'],
      internalControlComponents.map((component) => [
        getThaiInternalControlMessage(`field.${component}`),
        input[component],
      ]),
    ),
    headingBlock('ผลการประเมินโดยรวม'),
    ...linesToBlocks(input.conclusion),
  ],
})

/**
 * A row of the printed internal control evaluation (form ปค.5). `agency` is set only in the province's form, which
 * combines the rows of all agencies.
 */
export type ControlFormRow = Omit<ControlRowTable, 'recordedAt' | 'recordedByName' | 'version'> & {agency?: string}

export function buildControlEvaluationForm(
  name: string,
  fiscalYear: number,
  rows: readonly ControlFormRow[],
): ControlFormPage {
  const followed = rows.filter(({earlierImprovement}) => earlierImprovement !== null)
  const followUp = textTableBlock(
    ['ภารกิจ/ความเสี่ยง', 'การปรับปรุงที่กำหนดไว้ในปีก่อน', 'สถานะการดำเนินการ', 'ผลการติดตาม'],
    followed.map((row) => [
      joinNonEmptyLines(row.process, row.risk, row.agency),
      row.earlierImprovement,
      row.progress && getThaiInternalControlMessage(`progress.${row.progress}`),
      row.progressWords,
    ]),
  )
  return {
    form: 'แบบ ปค.5',
    wide: true,
    head: [name, 'รายงานการประเมินผลการควบคุมภายใน', period(fiscalYear)],
    blocks: [
      textTableBlock(
        [
          'ภารกิจตามกฎหมายหรือแผน/วัตถุประสงค์',
          ...['risk', 'control', 'evaluation', 'remaining', 'improvement'].map((column) =>
            getThaiInternalControlMessage(`field.${column}`),
          ),
          'หน่วยงานที่รับผิดชอบ/กำหนดเสร็จ',
        ],
        rows.map((row, at) => [
          `${at + 1}. ${row.process}`,
          ...[row.risk, row.control, row.evaluation, row.remaining, row.improvement],
          joinNonEmptyLines(row.agency, row.owner, formatShortThaiDate(row.dueOn)),
        ]),
      ),
      ...(followed.length > 0 ? [headingBlock('การติดตามผลการปรับปรุงการควบคุมภายในของปีก่อน'), followUp] : []),
    ],
  }
}

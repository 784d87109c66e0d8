// The spreadsheet format for importing resolutions that are still to be carried out, with one row for each task.
import {z} from 'zod'
import type {ImportTableDefinition} from '#lib/tables'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {committeePath} from '../committee/committee.ts'
import {meetingYearOf} from '../meeting/meeting.ts'
import {resolutionTaskFields} from '../resolution/resolution.fields.ts'
import {pastResolutionTextFields, validatePastResolutionTask} from './past-meeting.fields.ts'

export const resolutionImportPath = (committeeId: string): string => `${committeePath(committeeId)}/resolutions/import`

export const maxImportedResolutions = 300

export const resolutionImportFormat: ImportTableDefinition = {
  name: 'committee-resolutions',
  maxRows: maxImportedResolutions,
  columns: [
    {field: 'number', heading: 'ครั้งที่ประชุม', also: ['ครั้งที่', 'การประชุมครั้งที่', 'ประชุมครั้งที่'], kind: 'code', needed: true},
    {field: 'doneOn', heading: 'วันที่ประชุม', also: ['วันประชุม', 'วันที่มีมติ', 'เมื่อวันที่'], kind: 'day', needed: true},
    {field: 'title', heading: 'เรื่อง', also: ['ชื่อเรื่อง'], kind: 'text', needed: true, key: true},
    {field: 'text', heading: 'มติ', also: ['มติที่ประชุม'], kind: 'lines', needed: true, key: true},
    {
      field: 'who',
      heading: 'ผู้รับผิดชอบ',
      also: ['หน่วยงานที่รับผิดชอบ', 'หน่วยงานรับผิดชอบ'],
      kind: 'text',
      needed: true,
      key: true,
    },
    {field: 'what', heading: 'งานที่ต้องทำ', also: ['งานตามมติ', 'สิ่งที่ต้องดำเนินการ'], kind: 'lines'},
    {field: 'dueOn', heading: 'กำหนดแล้วเสร็จ', also: ['กำหนดเสร็จ', 'ภายในวันที่'], kind: 'day'},
  ],
}

const number = field.text(40)

export const resolutionRowFields = {
  number: field.withSchema(
    number,
    number.schema
      .transform((text) => arabicDigits(text).replace(/ครั้งที่|\s/g, ''))
      .pipe(z.string().regex(/^0?[1-9]\d{0,2}(\/\d\d(\d\d)?)?$/, 'pastMeeting.problem.noNumber')),
  ),
  doneOn: field.date(),
  ...pastResolutionTextFields,
  ...resolutionTaskFields,
  what: field.textarea(2000, {optional: true}),
}
export type ResolutionRow = Input<typeof resolutionRowFields>

export function validateResolutionRow(row: Partial<ResolutionRow>) {
  if (!row.doneOn) return []
  const year = meetingYearOf(row.doneOn)
  const isOfYear = String(year).endsWith(row.number?.split('/')[1] ?? '')
  return [
    ...(isOfYear ? [] : [buildFieldError('number', 'pastMeeting.problem.number', {year})]),
    ...validatePastResolutionTask(row, row.doneOn),
  ]
}

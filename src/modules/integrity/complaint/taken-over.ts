// The step that records a handover from the Damrongtham centre. Its document does not reveal what the complaint is
// about.
import type {Day} from '#thai'
import type {DocketTable} from '../docket/tables.ts'
import {buildStepLabelledValuesBlock, formatDocketDocumentDate} from '../step/paper.ts'
import {defineStepKind} from '../step/step.ts'
import type {NewStep} from '../step/step-write.ts'

export const centreHandoverStep = defineStepKind({
  kind: 'taken-over',
  area: 'intake',
  about: 'docket',
  by: null,
  when: () => false,
  details: () => ({}),
})

type HandoverDetails = {centreOn: Day; handedBy: string; takenBy: string; toldOn?: Day | null}

export const buildHandoverStep = (
  docket: DocketTable,
  {centreOn, handedBy, takenBy, toldOn = null}: HandoverDetails,
): NewStep<'taken-over'> => ({
  kind: 'taken-over',
  details: {centreOn, toldOn},
  onDay: docket.receivedOn,
  letter: docket.letter,
  said: [
    {label: 'intake.field.centreOn', value: {key: 'docket.day', values: {day: centreOn}}},
    {label: 'intake.field.handedBy', value: handedBy},
  ],
  paper: {
    form: 'record',
    title: 'บันทึกการส่งมอบและรับมอบเรื่องร้องเรียน',
    opening: `${docket.sender} ได้ส่งมอบเรื่องร้องเรียนเจ้าหน้าที่ของรัฐ และผู้รับมอบได้รับไว้แล้ว ดังนี้`,
    blocks: [
      buildStepLabelledValuesBlock({
        เลขที่ของศูนย์ดำรงธรรม: docket.letter,
        วันที่ศูนย์ดำรงธรรมรับเรื่อง: formatDocketDocumentDate(centreOn),
        วันที่ส่งมอบ: formatDocketDocumentDate(docket.receivedOn),
        รับไว้เป็นเรื่องที่: docket.reference,
      }),
    ],
    closing: 'จึงลงลายมือชื่อไว้เป็นหลักฐาน',
    signers: [
      [`(${handedBy})`, 'ผู้ส่งมอบ'],
      [`(${takenBy})`, 'ผู้รับมอบ'],
    ],
  },
})

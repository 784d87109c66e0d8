// The announcement of a round as the paper that is sent up for decision.

import type {Reader} from '#core'
import {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  figure,
  nameFreezer,
} from '#services/approvals'
import {formatDay} from '#thai'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight} from '../decimal.ts'
import {proposeRound, reopenRound, roundEnded} from './round.actions.ts'
import {type RoundRow, roundById} from './round.store.ts'
import {bandsOf, competenciesIn, roundPath, roundSubject, schemeOf} from './round.ts'

export const roundApproval: ApprovalKind = {
  label: 'appraisalRound.announcement',
  subject: roundSubject,
  routes: [
    {
      id: 'through-chief',
      label: 'appraisalRound.route.chief',
      steps: [
        {office: 'head-of-office', kind: 'opinion'},
        {office: 'governor', kind: 'decision'},
      ],
    },
    {id: 'governor', label: 'appraisalRound.route.governor', steps: [{office: 'governor', kind: 'decision'}]},
    {id: 'unit-head', label: 'appraisalRound.route.head', steps: [{office: 'unit-head', kind: 'decision'}]},
  ],
  href: roundPath,
  draw: drawRound,
  propose: proposeRound,
  ended: roundEnded,
  reopen: reopenRound,
}

const long = (day: string) => formatDay(day, 'th', 'long')

/** A name such as 'ครั้งที่ 1 ประจำปีงบประมาณ พ.ศ. 2570', without the number if there is one round a year. */
export function periodName(round: Pick<AppraisalRoundTable, 'staffKind' | 'startsOn' | 'number' | 'fiscalYear'>) {
  const number = schemeOf(round).rounds.length > 1 ? `รอบที่ ${round.number} ` : ''
  return `${number}ประจำปีงบประมาณ พ.ศ. ${round.fiscalYear}`
}

async function drawRound(db: Reader, id: string, frozen?: ApprovalRequest['names']): Promise<ApprovalRequest | null> {
  const round = await roundById(db, id)
  if (!round) return null
  const {say, usedNames} = nameFreezer(frozen)
  const unitName = say(round.unitId, round.unitName)
  const {about, people} = schemeOf(round)
  return {
    unitId: round.unitId,
    unitName,
    title: `ประกาศ${unitName} เรื่อง หลักเกณฑ์และวิธี${about.th}ของ${people.th} ${periodName(round)}`,
    amount: null,
    document: {
      opening: `เพื่อให้${about.th}ของ${people.th}เป็นไปอย่างโปร่งใสและเป็นธรรม ${unitName}จึงประกาศหลักเกณฑ์และวิธีการสำหรับรอบการประเมินตั้งแต่วันที่ ${long(round.startsOn)} ถึงวันที่ ${long(round.endsOn)} ดังนี้`,
      blocks: blocksOf(round),
      closing: 'จึงประกาศมาให้ทราบโดยทั่วกัน',
    },
    names: usedNames,
  }
}

function blocksOf(round: RoundRow): DocumentBlock[] {
  const bands = bandsOf(round)
  const {forAll, byType} = competenciesIn(round)
  const {citation} = schemeOf(round)
  const days = [
    {label: 'ตกลงตัวชี้วัดภายในวันที่', value: long(round.agreedBy)},
    {label: 'ผู้ประเมินให้คะแนนภายในวันที่', value: long(round.scoredBy)},
    {label: 'ผู้บังคับบัญชาเหนือขึ้นไปให้ความเห็นภายในวันที่', value: long(round.reviewedBy)},
    {label: 'ผู้รับการประเมินรับทราบผลภายในวันที่', value: long(round.acknowledgedBy)},
  ]
  const types = Object.entries(byType).filter(([, names]) => names.length > 0)
  return [
    {kind: 'heading', text: 'วิธีการประเมิน'},
    {kind: 'text', text: round.method},
    {kind: 'heading', text: 'องค์ประกอบและสัดส่วนคะแนน'},
    {
      kind: 'facts',
      rows: [
        {label: 'ผลสัมฤทธิ์ของงาน', value: `ร้อยละ ${formatWeight(round.resultsWeight)}`},
        {label: 'พฤติกรรมการปฏิบัติราชการ', value: `ร้อยละ ${formatWeight(round.behaviourWeight)}`},
        ...probationRows(round),
        ...(round.lateLimit === null ? [] : [{label: 'มาทำงานสายได้ไม่เกิน', value: `${round.lateLimit} ครั้ง`}]),
      ],
    },
    {kind: 'heading', text: 'ระดับผลการประเมิน'},
    {
      kind: 'table',
      head: [cell('ระดับ'), figure('คะแนนตั้งแต่'), figure('ไม่ถึง')],
      rows: bands.map(({grade, from}, at) => [
        cell(grade),
        figure(formatWeight(from)),
        figure(at === 0 ? '-' : formatWeight(bands[at - 1]?.from ?? 0)),
      ]),
    },
    {kind: 'heading', text: 'สมรรถนะที่ใช้ประเมินพฤติกรรม'},
    {kind: 'text', text: `ทุกตำแหน่ง: ${forAll.join(', ')}`},
    ...types.map(([type, names]): DocumentBlock => ({kind: 'text', text: `ประเภท${type}: ${names.join(', ')}`})),
    {kind: 'heading', text: 'กำหนดเวลา'},
    {kind: 'facts', rows: days},
    ...(citation.instrument ? [{kind: 'text', text: `ที่มา: ${citation.instrument}`} as const] : []),
  ]
}

/** Added only if other weights apply to officials on probation. */
const probationRows = (round: RoundRow) =>
  round.probationResultsWeight === round.resultsWeight
    ? []
    : [
        {
          label: 'ผู้ทดลองปฏิบัติหน้าที่ราชการ',
          value: `ร้อยละ ${formatWeight(round.probationResultsWeight)} และร้อยละ ${formatWeight(round.probationBehaviourWeight)}`,
        },
      ]

// The approval request for an appraisal round's announcement.

import type {Reader} from '#core'
import {orNotFound} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  numericCell,
  type RequestFacts,
} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type PlaceholderValue,
  replaceArchivedSignature,
} from '#services/documents'
import {formatDay} from '#thai'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight} from '../decimal.ts'
import {requireRoundAnnouncementAuthor, roundAnnouncementTemplate} from './announcement.paper.ts'
import {announcementNumbering} from './announcement-numbering.ts'
import {findAppraisalSourceWarning} from './announcement-warnings.ts'
import {finishRoundApproval, proposeRound, reopenRound} from './round.actions.ts'
import {type AppraisalRoundRow, roundById} from './round.store.ts'
import {
  appraisalRoundApprovalKindName,
  getRoundScheme,
  isCivilServantRound,
  parseRatingBands,
  parseRoundCompetencies,
  roundPath,
  roundSubject,
} from './round.ts'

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
  draw: buildRoundRequest,
  covers: 'ร่างประกาศ',
  requireAuthor: requireRoundAnnouncementAuthor,
  async doubt(db, id, t) {
    const doubt = await findAppraisalSourceWarning(db, orNotFound(await roundById(db, id)))
    return doubt && t(doubt.key, doubt.values)
  },
  propose: proposeRound,
  numbering: announcementNumbering,
  ended: finishRoundApproval,
  reopen: reopenRound,
  correctSigner: (tx, subjectId, correction) =>
    replaceArchivedSignature(tx, {kind: roundAnnouncementTemplate.name, subjectId}, correction, {
      signedAs: correction.to.lines.slice(1, -1),
    }),
}

const formatLongDate = (day: string) => formatDay(day, 'th', 'long')

/**
 * Formats a round's period, such as 'รอบที่ 1 ประจำปีงบประมาณ พ.ศ. 2570'. The number is omitted if there is one round a
 * year.
 */
export function formatAppraisalPeriod(
  round: Pick<AppraisalRoundTable, 'staffKind' | 'startsOn' | 'number' | 'fiscalYear'>,
) {
  const number = getRoundScheme(round).rounds.length > 1 ? `รอบที่ ${round.number} ` : ''
  return `${number}ประจำปีงบประมาณ พ.ศ. ${round.fiscalYear}`
}

const defaultText = `
  เพื่อให้{ชื่อการประเมิน}ของ{ผู้รับการประเมิน}เป็นไปอย่างโปร่งใสและเป็นธรรม {หลักเกณฑ์ที่อ้างถึง} {หน่วยงาน}จึงประกาศหลักเกณฑ์และวิธีการสำหรับรอบการประเมินตั้งแต่วันที่ {วันเริ่มรอบ} ถึงวันที่ {วันสิ้นรอบ} ดังนี้
  # วิธีการประเมิน
  {วิธีการประเมิน}
  # องค์ประกอบและสัดส่วนคะแนน
  {สัดส่วนคะแนน}
  # ระดับผลการประเมิน
  {ระดับผลการประเมิน}
  # สมรรถนะที่ใช้ประเมินพฤติกรรม
  {สมรรถนะ}
  # กำหนดเวลา
  {กำหนดเวลา}
  จึงประกาศมาให้ทราบโดยทั่วกัน`

async function buildRoundRequest(
  db: Reader,
  id: string,
  frozen?: ApprovalRequest['names'],
): Promise<ApprovalRequest | null> {
  const round = await roundById(db, id)
  if (!round) return null
  const {say, usedNames} = createSubmittedNameLookup(frozen)
  const unitName = say(round.unitId, round.unitName)
  const {about, people, citation} = getRoundScheme(round)
  const source = citation.instrument ? `และสอดคล้องกับ${citation.instrument}` : ''
  return {
    unitId: round.unitId,
    unitName,
    title: `ประกาศ${unitName} เรื่อง หลักเกณฑ์และวิธี${about.th}ของ${people.th} ${formatAppraisalPeriod(round)}`,
    amount: null,
    ...buildBodyFromStandardWording({
      kind: appraisalRoundApprovalKindName,
      unitId: round.unitId,
      shipped: defaultText,
      required: {ผู้รับการประเมิน: people.th, ...roundPlaceholders(round)},
      optional: {ชื่อการประเมิน: about.th, หน่วยงาน: unitName, หลักเกณฑ์ที่อ้างถึง: source},
    }),
    facts: {
      ...listRoundFacts(round),
      ผู้รับการประเมิน: codedFact(round.staffKind, people.th),
      ชื่อการประเมิน: undefined,
      หลักเกณฑ์ที่อ้างถึง: undefined,
    },
    names: usedNames,
  }
}

function listRoundFacts(round: AppraisalRoundRow): RequestFacts {
  const {forAll, byType} = parseRoundCompetencies(round)
  return {
    วิธีการประเมิน: round.method,
    สัดส่วนผลสัมฤทธิ์ของงาน: formatWeight(round.resultsWeight),
    สัดส่วนพฤติกรรม: formatWeight(round.behaviourWeight),
    สัดส่วนผลสัมฤทธิ์ของผู้ทดลองปฏิบัติหน้าที่: formatWeight(round.probationResultsWeight),
    จำนวนครั้งที่มาสายได้: round.lateLimit,
    ระดับผลการประเมิน: parseRatingBands(round).map(({grade, from}) => ({
      id: grade,
      ระดับ: grade,
      คะแนนตั้งแต่: formatWeight(from),
    })),
    สมรรถนะของทุกตำแหน่ง: forAll.join(', '),
    สมรรถนะตามประเภท: Object.entries(byType).flatMap(([type, names]) =>
      names.length > 0 ? {id: type, ประเภท: type, สมรรถนะ: names.join(', ')} : [],
    ),
    กำหนดตกลงตัวชี้วัด: formatLongDate(round.agreedBy),
    กำหนดให้คะแนน: formatLongDate(round.scoredBy),
    กำหนดให้ความเห็น: formatLongDate(round.reviewedBy),
    กำหนดรับทราบผล: formatLongDate(round.acknowledgedBy),
  }
}

function roundPlaceholders(round: AppraisalRoundRow): Record<string, PlaceholderValue> {
  const bands = parseRatingBands(round)
  const {forAll, byType} = parseRoundCompetencies(round)
  const days = [
    {label: 'ตกลงตัวชี้วัดภายในวันที่', value: formatLongDate(round.agreedBy)},
    {label: 'ผู้ประเมินให้คะแนนภายในวันที่', value: formatLongDate(round.scoredBy)},
    {label: 'ผู้บังคับบัญชาเหนือขึ้นไปให้ความเห็นภายในวันที่', value: formatLongDate(round.reviewedBy)},
    {label: 'ผู้รับการประเมินรับทราบผลภายในวันที่', value: formatLongDate(round.acknowledgedBy)},
  ]
  const types = Object.entries(byType).filter(([, names]) => names.length > 0)
  return {
    วันเริ่มรอบ: formatLongDate(round.startsOn),
    วันสิ้นรอบ: formatLongDate(round.endsOn),
    วิธีการประเมิน: [{kind: 'text', text: round.method}],
    สัดส่วนคะแนน: [
      {
        kind: 'facts',
        rows: [
          {label: 'ผลสัมฤทธิ์ของงาน', value: `ร้อยละ ${formatWeight(round.resultsWeight)}`},
          {
            label: isCivilServantRound(round) ? 'พฤติกรรมการปฏิบัติราชการ' : 'พฤติกรรมการปฏิบัติงาน',
            value: `ร้อยละ ${formatWeight(round.behaviourWeight)}`,
          },
          ...probationRows(round),
          ...(round.lateLimit === null ? [] : [{label: 'มาทำงานสายได้ไม่เกิน', value: `${round.lateLimit} ครั้ง`}]),
        ],
      },
    ],
    ระดับผลการประเมิน: [
      {
        kind: 'table',
        head: [documentCell('ระดับ'), numericCell('คะแนนตั้งแต่'), numericCell('ไม่ถึง')],
        rows: bands.map(({grade, from}, at) => [
          documentCell(grade),
          numericCell(formatWeight(from)),
          numericCell(at === 0 ? '-' : formatWeight(bands[at - 1]?.from ?? 0)),
        ]),
      },
    ],
    สมรรถนะ: [
      {kind: 'text', text: `ทุกตำแหน่ง: ${forAll.join(', ')}`},
      ...types.map(([type, names]): DocumentBlock => ({kind: 'text', text: `ประเภท${type}: ${names.join(', ')}`})),
    ],
    กำหนดเวลา: [{kind: 'facts', rows: days}],
  }
}

/** Builds the row of weights for officials on probation, or no row if their weights are the usual ones. */
const probationRows = (round: AppraisalRoundRow) =>
  round.probationResultsWeight === round.resultsWeight
    ? []
    : [
        {
          label: 'ผู้ทดลองปฏิบัติหน้าที่ราชการ',
          value: `ร้อยละ ${formatWeight(round.probationResultsWeight)} และร้อยละ ${formatWeight(round.probationBehaviourWeight)}`,
        },
      ]

// The letter that notifies an agency of an audit.

import {type Deps, type Reader, translator} from '#core'
import type {Message} from '#lib'
import {holderName, letterheadOf, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, type Named, unarchivedIn} from '#services/documents'
import {bangkokDay, type Day, formatDay} from '#thai'
import {staffedSlotsOf} from '../../planning/schedule/slot.store.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementPath} from './engagement.ts'
import {type EngagementFile, readEngagementFile, visitingTeam} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/** Official letters are in Thai, whatever the reader's language. */
const t = translator('th')

type Names = Awaited<ReturnType<typeof officeNames>>

/** The days of an audit as its letters name them: not those that had passed unused when it was notified or rescheduled. */
export async function periodOf(
  db: Reader,
  {id, unitId, notifiedOn, startedOn}: EngagementTable,
): Promise<string | null> {
  const slots = (await staffedSlotsOf(db, {id, unitId})).map((slot) => ({
    ...slot,
    placedOn: bangkokDay(slot.recordedAt),
  }))
  const plannedOn = slots.reduce((last, {placedOn}) => (placedOn > last ? placedOn : last), notifiedOn ?? '')
  const since = startedOn !== null && startedOn < plannedOn ? startedOn : plannedOn
  // days that were typed after they had passed are a record of what happened
  const valid = slots.filter(({toDay, placedOn}) => toDay >= since || toDay < placedOn)
  const days = (valid.length > 0 ? valid : slots).flatMap(({fromDay, toDay}) => [fromDay, toDay]).sort()
  return days[0] ? `ระหว่างวันที่ ${formatDay(days[0], 'th', 'long')} ถึงวันที่ ${formatDay(days.at(-1)!, 'th', 'long')}` : null
}

function noticeSheet(
  engagement: EngagementRow,
  {small}: EngagementFile,
  names: Names,
  to: string,
  period: string | null,
) {
  const day = engagement.notifiedOn ?? ''
  const objectives = small.objective.map(({words: text}, at) => `${at + 1}. ${text ?? ''}`)
  return {
    title: `แจ้งการเข้าตรวจสอบ ${engagement.title}`,
    crumbs: [],
    back: engagementPath(engagement.id),
    letter: engagement.noticeLetter ?? '',
    from: names.unit,
    office: names.office,
    date: formatDay(day, 'th', 'long'),
    subject: 'แจ้งการเข้าตรวจสอบ',
    to,
    opening: `ด้วย${names.unit} จะเข้า${engagement.title.startsWith('ตรวจสอบ') ? '' : 'ตรวจสอบเรื่อง '}${engagement.title} ประเภท${t(`audit.kind.${engagement.kind}`)} ปีงบประมาณ พ.ศ. ${engagement.fiscalYear}${period ? ` ${period}` : ''} โดยมีวัตถุประสงค์ ดังนี้`,
    objectives,
    scope: engagement.scope,
    team: visitingTeam({engagement, small}, day).map(
      ({whoName, more, toDay}) =>
        `${whoName ?? ''}${more === 'lead' ? ' (หัวหน้าคณะ)' : ''}${toDay ? ` ถึงวันที่ ${formatDay(toDay, 'th', 'long')}` : ''}`,
    ),
    requests: small.request.filter(({more}) => more === null).map(({words: what}) => what ?? ''),
    closing: 'จึงเรียนมาเพื่อโปรดทราบ และขอความอนุเคราะห์จัดเตรียมเอกสารและผู้ประสานงานต่อไป',
    signer: postOf('governor', names),
  }
}

/** The letter stays as it went out, so one without audit days, or with days that have passed, is asked back. */
export function noticeQuestions(slots: readonly {fromDay: Day | null; toDay?: Day | null}[], onDay: Day): Message[] {
  const ahead = slots.filter(({fromDay, toDay}) => fromDay && (toDay ?? onDay) >= onDay)
  const [day] = (ahead.length > 0 ? ahead : slots).flatMap(({fromDay}) => fromDay ?? []).sort()
  if (!day) return [{key: 'stage.question.noDays'}]
  return day < onDay ? [{key: 'stage.question.pastDays', values: {day}}] : []
}

export const noticeLetter: DocumentTemplate = {
  name: 'audit-notice',
  view: 'audit/engagement/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    if (!engagement?.notifiedOn) return null
    const file = await readEngagementFile(db, engagement, deps.clock.today())
    const names = await officeNames(deps, db, engagement.unitId)
    const to = await addresseeOf(deps, db, engagement)
    const signerName = await holderName(deps, db, 'governor', engagement.unitId, engagement.notifiedOn)
    const model = {...noticeSheet(engagement, file, names, to, await periodOf(db, engagement)), signerName}
    return {model, named: await partiesOf(deps, db, engagement)}
  },
  unkept: unarchivedIn('audit-notice', 'engagement', 'notifiedOn'),
}

/** The head of the audited agency, by his title. */
export const addresseeOf = async (deps: Deps, db: Reader, {agencyId}: Pick<EngagementRow, 'agencyId'>) =>
  postOf('unit-head', await officeNames(deps, db, agencyId))

/** The two units between which the audit's letters go. */
export const partiesOf = (
  deps: Pick<Deps, 'modules'>,
  db: Reader,
  {unitId, agencyId}: Pick<EngagementRow, 'unitId' | 'agencyId'>,
): Promise<Named[]> =>
  Promise.all([unitId, agencyId].map(async (id) => ({kind: 'Unit', id, name: await letterheadOf(deps, db, id)})))

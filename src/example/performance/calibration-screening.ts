// The screening committee of the example province gives its opinion on the finished round.

import type {Deps} from '#core'
import {meetingsHeld} from '#modules/committee'
import type {AppraisalRoundTable} from '#modules/performance/appraisal/tables.ts'
import {nameCommittee, recordOpinion, screeningKind} from '#modules/performance/calibration/screening/index.ts'
import type {Day} from '#thai'
import {as, onDay} from './calibration-on-day.ts'

export async function screenedDemo(deps: Deps, {id, endsOn}: AppraisalRoundTable, toldOn: Day): Promise<void> {
  const committee = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', screeningKind)
    .executeTakeFirst()
  const meeting =
    committee && (await meetingsHeld(deps.db, committee.id)).find(({heldOn}) => heldOn > endsOn && heldOn <= toldOn)
  if (!meeting) return
  const then = onDay(deps, meeting.heldOn)
  await as(then, 'hr-head', (tx) => nameCommittee(tx, id, {committeeId: committee.id, version: 0}))
  const opinion = 'คะแนนสอดคล้องกับผลงานของหน่วยงาน ให้หัวหน้าส่วนราชการแจ้งเหตุผลแก่ผู้ที่ได้ต่ำกว่าระดับดีเป็นรายบุคคล'
  await as(then, 'secretary', (tx) =>
    recordOpinion(tx, id, {meetingId: meeting.id, form: null, unit: null, agrees: true, opinion}),
  )
}

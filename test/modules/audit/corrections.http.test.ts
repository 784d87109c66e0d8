import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {watchForAuditTrailGaps} from '../../support/history/trail-gaps.ts'
import {listWithdrawalLinks, resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  paperApprovalInput,
  readActionsSignedOnPaper,
  sampleScanUpload,
  setUpAuditUnitWithDraftPlan,
  submitWithScan,
} from '../../support/modules/audit/audit-paper.ts'
import {
  acknowledgeDecisionInput,
  extractFormErrors,
  idFromPath,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  loadEngagementState,
  setUpEngagementWithUsers,
} from '../../support/modules/audit/engagement-walk.ts'
import {setUpAuditInFieldwork} from '../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {setUpWorkingPaperOffice} from '../../support/modules/audit/working-papers.ts'
import {enterExistingAuditWork} from '../../support/services/moving-in/audit.ts'

test('a follow-up that is not the last one entered can be withdrawn, after a preview of the effects', async (t) => {
  const {auditor, contact, issued, rowOf} = await setUpAuditedAgency(t)
  const page = `/audit/findings/${await issued()}`
  for (const [onDay, returned] of [
    ['11/1/2570', '100'],
    ['14/1/2570', '900'],
    ['12/1/2570', ''],
  ] as const)
    await resubmitForm(t, auditor, `${page}/follow-ups`, {onDay, returned, words: 'โทรถาม'})
  const [, wrong] = await listWithdrawalLinks(auditor, page)
  await resubmitForm(t, contact, wrong, {}, 404)
  await resubmitForm(t, auditor, wrong, {reason: ''}, 422)
  t.regex(await resubmitForm(t, auditor, wrong, {confirmed: 'none'}, 409), /วันที่ติดตามล่าสุด.*14.*12/)
  await resubmitForm(t, auditor, wrong)
  t.like(await rowOf(page), {lastFollowedUpOn: '2027-01-12', returned: 10_000})
  t.regex((await contact.client.get(`/audits/findings/${idFromPath(page)}`)).text, /ถอนรายการที่บันทึกผิด/)
  await resubmitForm(t, auditor, wrong, {}, 404)
})

test('withdrawing the decision on a deadline extension makes the request pending again, and withdrawing a verification makes the corrective action await verification again', async (t) => {
  const {chief, auditor, head, issued, answered: answer, rowOf} = await setUpAuditedAgency(t)
  const id = await issued()
  const page = `/audit/findings/${id}`
  const last = async () => (await listWithdrawalLinks(chief, page))[0]
  await answer(id)
  await resubmitForm(t, head, `/audits/findings/${id}/extension`, {newDueOn: '30/4/2570', words: 'รองบ'})
  await resubmitForm(t, chief, `${page}/extension`, {outcome: 'grant', newDueOn: '30/4/2571', words: 'ให้'})
  await resubmitForm(t, auditor, await last(), {dueOn: '31/3/2570'}, 403)
  await resubmitForm(t, chief, await last(), {dueOn: '31/3/2572'}, 422)
  await resubmitForm(t, chief, await last(), {dueOn: '31/3/2570'})
  t.like(await rowOf(page), {dueOn: '2027-03-31', extensionAskedOn: '2027-01-15'})
  await resubmitForm(t, head, `/audits/findings/${id}/progress`, {percent: '100', words: 'ครบ'})
  await resubmitForm(t, auditor, `${page}/verification`, {outcome: 'not-verified', words: 'ไม่ครบ'})
  await resubmitForm(t, auditor, await last())
  t.like(await rowOf(page), {doneReportedOn: '2027-01-15', lastFollowedUpOn: null})
  const verify = () =>
    submitWithScan(auditor.client, `${page}/verification`, {outcome: 'verified', onDay: '15/1/2570', words: 'ครบ'}, [
      {...sampleScanUpload, field: 'files'},
    ])
  await verify()
  await resubmitForm(t, auditor, await last())
  t.like(await rowOf(page), {verifiedOn: null})
  await verify()
  const verdict = await last()
  await resubmitForm(t, chief, `${page}/closure`, {words: 'ครบ', unreturnedReason: 'ผ่อนชำระ'})
  await resubmitForm(t, auditor, verdict, {}, 409)
})

test('an audit recorded from paper can have its notice and work programme details corrected, or be reverted to planned', async (t) => {
  const {chief, auditor, deps} = await setUpAuditOffice(t, {today: '2027-01-25'})
  const {engagement} = await enterExistingAuditWork(chief.client, 'สำนักงานคลังจังหวัดมุกดาหาร')
  const form = `${engagement}/correction`
  const sent = () => deps.db.selectFrom('distribution').select(['letter', 'sentOn']).execute()
  await resubmitForm(t, auditor, form, {}, 403)
  await resubmitForm(t, chief, form, {}, 409)
  const refused = await resubmitForm(t, chief, form, {notifiedOn: '26/11/2569', programmeApprovedOn: '2/11/2570'}, 422)
  t.is(
    extractFormErrors(refused)
      .split('; ')
      .filter((text) => /ยังไม่ถึง|2569/.test(text)).length,
    2,
  )
  await resubmitForm(t, chief, form, {
    notifiedOn: '20/10/2569',
    noticeLetter: 'ยส 5',
    programmeApprovedOn: '3/11/2569',
    signer: 'นางถูกต้อง',
  })
  t.like((await readPageJson(chief, engagement)).path, {1: {on: '20 ต.ค. 2569'}, 2: {on: '3 พ.ย. 2569'}})
  t.like((await readPageJson(chief, `${engagement}/team`)).members, [{fromDay: '2026-10-20'}])
  t.deepEqual(await sent(), [{letter: 'ยส 5', sentOn: '2026-10-20'}])
  t.regex((await chief.client.get(`${engagement}/programme`)).text, /นางถูกต้อง/)
  await resubmitForm(t, chief, `${engagement}/requests/new`, {what: 'สัญญา', dueOn: '1/2/2570'})
  await resubmitForm(t, chief, `${engagement}/mistake`)
  t.deepEqual(await readActionsSignedOnPaper(chief.client, engagement), [])
  await resubmitForm(t, chief, `${engagement}/mistake`, {}, 409)
  await resubmitForm(t, chief, (await readPageJson(chief, `${engagement}/requests`)).items[0].withdrawal)
  await resubmitForm(t, chief, `${engagement}/mistake`)
  t.deepEqual(await sent(), [])
  await resubmitForm(t, chief, `${engagement}/cancellation`)
  await resubmitForm(t, chief, `${engagement}/mistake`)
  const row = await deps.db.selectFrom('engagement').selectAll().executeTakeFirstOrThrow()
  t.like(row, {state: 'planned', notifiedOn: null, cancelReason: null})
  await resubmitForm(t, chief, `${engagement}/cancellation`)
  await postAndAssertAccepted(t, chief, `/audit/engagements/planned/${row.planItemId}`)
  await resubmitForm(t, chief, `${engagement}/mistake`, {}, 409)
})

test('correcting the draft report’s date also changes its findings’ issue dates, and cannot end the auditee’s response period early', async (t) => {
  const {chief, address, issued, rowOf, bring} = await setUpAuditedAgency(t)
  const id = await issued()
  await bring({fieldworkEndedOn: '2026-12-20'})
  const form = `${address}/correction`
  await resubmitForm(t, chief, form, {responseDueOn: '14/1/2570'}, 422)
  await resubmitForm(t, chief, form, {draftIssuedOn: '8/1/2569'}, 422)
  t.regex(
    await resubmitForm(t, chief, form, {fieldworkEndedOn: '22/12/2569', confirmed: 'none'}, 409),
    /ต้องเสนอรายงาน.*22 ก/,
  )
  await resubmitForm(t, chief, form, {draftIssuedOn: '8/1/2570'})
  t.like(await rowOf(id), {issuedOn: '2027-01-08'})
  await resubmitForm(t, chief, `/audit/findings/${id}/follow-ups`, {onDay: '9/1/2570', words: 'โทรถาม'})
  await resubmitForm(t, chief, form, {draftIssuedOn: '10/1/2570'}, 422)
  await resubmitForm(t, chief, `${address}/mistake`, {}, 409)
})

onceOf(test)(
  'mistakes can be corrected at every stage of an audit, and each correction has readable text in the history',
  async (t) => {
    const office = await setUpEngagementWithUsers(t)
    const {chief, auditor, engagement, deps} = office
    const found = await watchForAuditTrailGaps(deps)
    const form = `${engagement}/correction`
    for (const {state, come} of engagementLifecycleStages) {
      await come(t, office)
      if (state === 'notified') await resubmitForm(t, chief, form, {noticeLetter: 'ฉบับถูก', notifiedOn: '4/1/2570'})
      if (state === 'response') await resubmitForm(t, chief, form, {draftLetter: 'ร่างถูก', responseDueOn: '15/2/2570'})
      if (state !== 'draft-report') continue
      await resubmitForm(t, chief, `${engagement}/mistake`)
      await resubmitForm(t, chief, `${engagement}/mistake`, {}, 409)
      await resubmitForm(t, chief, `${engagement}/fieldwork-end`)
    }
    for (const [letter, number] of Object.entries({'notice/print': /ฉบับถูก/, 'report/draft-letter': /ร่างถูก/})) {
      t.regex((await chief.client.get(`${engagement}/${letter}`)).text, number)
      t.notRegex((await chief.client.get(`${engagement}/${letter}?edition=1`)).text, number)
    }
    await resubmitForm(t, chief, form, {
      title: 'ชื่อใหม่',
      startedOn: '6/1/2570',
      fieldworkEndedOn: '7/1/2570',
      draftIssuedOn: '8/1/2570',
    })
    await resubmitForm(t, chief, `${engagement}/mistake`)
    t.like(await loadEngagementState(office), {state: 'follow-up'})
    for (const page of [`${engagement}/distribution`, `${engagement}/requests`]) {
      const [first, ...others] = await listWithdrawalLinks(auditor, page)
      await resubmitForm(t, auditor, first)
      t.deepEqual(await listWithdrawalLinks(auditor, page), others)
    }
    const notice = await deps.db
      .selectFrom('distribution')
      .select('id')
      .where('paper', '=', 'notice')
      .executeTakeFirst()
    await resubmitForm(t, auditor, `${engagement}/distribution/notice/${notice?.id}/mistake`, {}, 409)
    for (const link of await listWithdrawalLinks(chief, `${engagement}/team`))
      if (link.includes('/members/')) await resubmitForm(t, chief, link, {}, 409)
    const finding = `/audit/findings/${office.made.finding}`
    await resubmitForm(t, chief, `${finding}/reopening`, {words: 'ปิดผิด'})
    await resubmitForm(t, chief, (await listWithdrawalLinks(chief, finding))[0])
    for (const end of ['revision', 'revision/removal']) await resubmitForm(t, chief, `${engagement}/report/${end}`)
    t.deepEqual(found().unread, [])
  },
)

test('the governor’s orders stay in force until the amended report is decided, and both versions remain readable', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {engagement, people} = office
  const {chief, auditor, governor, contact} = people
  for (const {come} of engagementLifecycleStages.slice(0, -1)) await come(t, office)
  const report = `${engagement}/report`
  const orders = async () => (await contact.client.get(`/audits/${idFromPath(engagement)}`)).text
  const decide = async (outcome: typeof instructionDecisionInput) =>
    postAndAssertAccepted(
      t,
      governor,
      `${await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})}/signature`,
      outcome,
    )
  await resubmitForm(t, auditor, `${report}/revision`, {}, 403)
  await resubmitForm(t, chief, `${report}/revision/removal`, {}, 409)
  await resubmitForm(t, chief, (await readPageJson(chief, report)).revise)
  await resubmitForm(t, chief, `${report}/revision`, {}, 409)
  await resubmitForm(t, chief, (await readPageJson(chief, report)).orders[0].edit, {
    agencyId: office.agency,
    what: 'ให้ทบทวนสัญญา',
  })
  await decide(returnForRevisionInput)
  t.notRegex(await orders(), /ให้ทบทวนสัญญา/)
  t.regex(await orders(), /ให้เรียกเงินคืน/)
  await decide(instructionDecisionInput)
  t.regex((await chief.client.get(report)).text, /มีฉบับแก้ไขแทนแล้ว/)
  t.regex(await orders(), /ให้ทบทวนสัญญา/)
  t.notRegex(await orders(), /ให้เรียกเงินคืน/)
  t.regex((await chief.client.get(`${report}/print`)).text, /ให้ทบทวนสัญญา/)
  t.regex((await chief.client.get(`${report}/print?edition=2`)).text, /ให้เรียกเงินคืน/)
  t.like(await loadEngagementState(office), {state: 'follow-up'})
})

test('an annual report is amended by a second version, and both versions remain readable', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const parts = {significantRisks: 'ก', fraudRisk: 'ก', complaintSystem: 'ก', financialControl: 'ก', lawsuits: 'ก'}
  async function note(overview: string) {
    await resubmitForm(t, chief, `${report}/edit`, {...parts, overview})
    await postAndAssertAccepted(
      t,
      governor,
      `${await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})}/signature`,
      acknowledgeDecisionInput,
    )
  }
  await resubmitForm(t, chief, `${report}/revision`, {}, 409)
  await note('ข้อความแรก')
  await resubmitForm(t, chief, (await readPageJson(chief, report)).revise)
  await note('ข้อความหลัง')
  t.regex((await chief.client.get(`${report}/print`)).text, /ข้อความหลัง/)
  t.regex((await chief.client.get(`${report}/print?edition=1`)).text, /ข้อความแรก/)
})

test('withdrawing a duty, relative or impairment that was entered in error removes the auditor’s independence warning', async (t) => {
  const {chief, auditor, address, agency} = await setUpAuditInFieldwork(t)
  const own = `/audit/auditors/${auditor.caller.actor.officialId}`
  const team = `${address}/team`
  for (const [who, page, part, fields, refused] of [
    [chief, own, 'duties', {kind: 'finance', what: 'การเงิน', fromDay: '1/1/2570'}, [auditor, 403]],
    [auditor, own, 'kin', {relation: 'spouse', name: 'นางญาติ', agencyId: agency}, null],
    [auditor, team, 'impairments', {what: 'เพื่อนสนิท'}, [chief, 404]],
  ] as const) {
    await resubmitForm(t, who, `${page}/${part}/new`, fields)
    t.is((await readPageJson(chief, team)).notices.length, 1, part)
    const [link] = await listWithdrawalLinks(who, part === 'kin' ? `${own}/kin` : page, part)
    if (refused) await resubmitForm(t, refused[0], link, {}, refused[1])
    await resubmitForm(t, who, link)
    t.deepEqual((await readPageJson(chief, team)).notices, [], part)
    await resubmitForm(t, who, link, {}, 404)
  }
})

test('a team member’s dates can be corrected, and a member who was added in error can be withdrawn', async (t) => {
  const {chief, auditor, address} = await setUpAuditInFieldwork(t)
  const members = async () => (await readPageJson(chief, `${address}/team`)).members
  const [, {correct, mistake, removal}] = await members()
  await resubmitForm(t, chief, correct, {fromDay: '5/11/2569'})
  t.like((await members())[1], {fromDay: '2026-11-05', toDay: null})
  await resubmitForm(t, chief, removal, {toDay: '1/12/2569'})
  await resubmitForm(t, chief, `${address}/team/members/new`, {
    officialId: auditor.caller.actor.officialId ?? '',
    role: 'member',
  })
  await resubmitForm(t, chief, correct, {toDay: '20/1/2570'}, 422)
  await resubmitForm(t, auditor, mistake, {}, 403)
  await resubmitForm(t, chief, mistake)
  t.is((await members()).length, 2)
})

test('a date correction that would give a team two leads at once is rejected', async (t) => {
  const {chief, auditor, address} = await setUpAuditInFieldwork(t)
  const [lead, member] = (await readPageJson(chief, `${address}/team`)).members
  await resubmitForm(t, chief, member.mistake)
  await resubmitForm(t, chief, lead.correct, {fromDay: '5/11/2569'})
  await resubmitForm(t, chief, lead.removal, {toDay: '1/12/2569'})
  await resubmitForm(t, chief, `${address}/team/members/new`, {
    officialId: auditor.caller.actor.officialId ?? '',
    role: 'lead',
    fromDay: '15/1/2570',
  })
  await resubmitForm(t, chief, lead.correct, {toDay: '15/1/2570'}, 422)
  await resubmitForm(t, chief, lead.correct, {toDay: '14/1/2570'})
})

test('an auditor with an impairment cannot withdraw a verification, even as chief audit executive', async (t) => {
  const {chief, auditor, address, issued, answered} = await setUpAuditedAgency(t)
  const id = await issued()
  await answered(id)
  await resubmitForm(t, auditor, `/audit/findings/${id}/verification`, {outcome: 'not-verified', words: 'ไม่ครบ'})
  const [verdict] = await listWithdrawalLinks(chief, `/audit/findings/${id}`)
  for (const who of [auditor, chief]) {
    await resubmitForm(t, who, `${address}/team/impairments/new`, {what: 'เพื่อนสนิท'})
    await resubmitForm(t, who, verdict, {}, 403)
  }
})

test('withdrawing a charter’s latest review resets its review date to the previous review', async (t) => {
  const {chief, record, deps} = await setUpAuditUnitWithDraftPlan(t)
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'กฎบัตร'})
  await record(`${charter}/from-paper`, paperApprovalInput)
  for (const reviewedOn of ['1/12/2569', '5/1/2570'])
    await resubmitForm(t, chief, `${charter}/review`, {reviewedOn, result: 'fit'})
  await resubmitForm(t, chief, (await listWithdrawalLinks(chief, charter))[0])
  t.deepEqual(await deps.db.selectFrom('auditCharter').select('reviewedOn').execute(), [{reviewedOn: '2026-12-01'}])
})

test('only its author can withdraw a review note', async (t) => {
  const {chief, auditor, paper} = await setUpWorkingPaperOffice(t)
  const page = await paper()
  await postAndAssertAccepted(t, chief, `${page}/notes`, {note: 'ผิดฉบับ'})
  const [link] = await listWithdrawalLinks(chief, page)
  await resubmitForm(t, auditor, link, {}, 404)
  await resubmitForm(t, chief, link)
  t.deepEqual((await readPageJson(chief, page)).notes, [])
})

test('the letter numbers of a serious finding’s urgent report and of a finding’s withdrawal can be corrected with a reason', async (t) => {
  const {chief, auditor, issued, rowOf} = await setUpAuditedAgency(t)
  const page = `/audit/findings/${await issued({severity: 'ร้ายแรง', seriousNotedOn: '5/1/2570'})}`
  await resubmitForm(t, chief, `${page}/urgent-report`, {letter: 'ผิด'})
  await resubmitForm(t, chief, (await readPageJson(chief, page)).correctReport, {letter: 'ถูก', reportedOn: '6/1/2570'})
  t.like(await rowOf(page), {seriousLetter: 'ถูก', seriousReportedOn: '2027-01-06'})
  const edition = await postAndAssertAccepted(t, auditor, `${page}/editions/withdrawal`, {
    reason: 'ซ้ำ',
    version: String((await rowOf(page)).version),
  })
  await postAndAssertAccepted(t, chief, `${edition}/issue`, {letter: 'ผิด', version: '1'})
  await resubmitForm(t, chief, (await readPageJson(chief, edition)).correctLetter, {letter: 'ฉบับถูก'})
  t.regex((await chief.client.get(`${edition}/print`)).text, /ฉบับถูก/)
})

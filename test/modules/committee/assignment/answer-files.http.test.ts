import test, {type ExecutionContext} from 'ava'
import {deleteFiles, filesOfRecord, readFileName} from '#services/files'
import {runJobs, scheduleJob} from '#services/jobs'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const notice = {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', announcedBefore: 'yes', version: '1'}
const pdf = (name: string, field = 'files') => ({
  field,
  name,
  bytes: Buffer.concat([sampleFileBytes.pdf, Buffer.from(`%${name}`)]),
})

/**
 * Sets up a task that the treasury has answered with a.pdf, and sends the notice for the next meeting, which is today.
 */
async function answered(t: ExecutionContext, more = {}) {
  const office = await setUpMeetingWithResolution(t, more)
  const {deps, secretary, head, give, plan, followUps} = office
  const path = await give()
  async function answer(name: string, version: string, fields = {}) {
    const report = {state: 'underway', outcome: 'สำรวจแล้วบางส่วน', version, ...fields}
    t.is((await head.upload(`${path}/answer`, report, pdf(name))).status, 303)
  }
  await answer('a.pdf', '1')
  const next = await plan('15/1/2570')
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  const files = async (meeting = next) => filesOfRecord(deps.db, 'AgendaItem', (await followUps(meeting))[0]?.id ?? '')
  const names = async (meeting = next) =>
    (await files(meeting)).map((file) => readFileName(deps, file).replace(treasuryOfficeName, 'คลัง'))
  return {...office, path, next, answer, files, names}
}

test('a follow-up item’s enclosures are updated when the answer is corrected, withdrawn or recorded from paper, and members are notified', async (t) => {
  const {deps, secretary, head, path, answer, names} = await answered(t)
  t.deepEqual(await names(), ['คลัง - a.pdf'])
  await answer('b.pdf', '2', {wrongScans: (await head.getJson(path)).json().files[0].id})
  t.deepEqual(await names(), ['คลัง - b.pdf'])
  const changes = await deps.db.selectFrom('agendaChange').select('kind').orderBy('id').execute()
  t.deepEqual(changes, [{kind: 'paperWithdrawn'}, {kind: 'papers'}])
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(path), {
    ...resolutionTaskInput,
    reopen: 'yes',
    reason: 'ผิดเรื่อง',
    version: '3',
  })
  t.deepEqual(await names(), [])
  const done = {doneOn: '15/1/2570', outcome: 'เสร็จ', version: '4'}
  await secretary.upload(path.replace('/assignments', '/resolutions'), done, pdf('scan.pdf', 'scans'))
  t.true((await names()).includes('คลัง - scan.pdf'))
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(path), {
    ...resolutionTaskInput,
    remove: 'yes',
    reason: 'บันทึกผิด',
    version: '5',
  })
  t.deepEqual(await names(), [])
})

test('a deferred follow-up item carries each attachment to the next meeting once, except an attachment that the secretary withdrew', async (t) => {
  const {secretary, members, next, plan, followUps, answer, files, names} = await answered(t)
  await postAcceptedForm(t, secretary, `${(await followUps(next))[0]?.path}/papers/${(await files())[0]?.id}/removal`)
  await answer('b.pdf', '2')
  for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  await answer('c.pdf', '3')
  await postAcceptedForm(t, secretary, `${next}/ending`)
  t.deepEqual(await names(await plan()), ['คลัง - b.pdf', 'คลัง - c.pdf'])
  t.deepEqual(await names(), ['คลัง - b.pdf'], 'a meeting keeps what it had when it began')
})

test('an attachment copied from a secret task’s answer to the agenda is encrypted and hidden from recused members, and is not copied for a confidential case', async (t) => {
  const office = await answered(t, {secrecy: 'secret', parties: 'นายปิติ ยินดี'})
  const {deps, members, committeeId, files, plan} = office
  const [file] = await files()
  t.is(file?.sealed, 1)
  t.is((await members[0]?.client.get(`/files/${file?.id}`))?.status, 200)
  t.is((await members[3]?.client.get(`/files/${file?.id}`))?.status, 404)
  const docket = {sourceSubject: 'DocketStep', sourceId: committeeId}
  await deps.db.updateTable('agendaItem').set(docket).where('state', '=', 'decided').execute()
  await plan()
  t.deepEqual(await files(), [])
})

test('the upgrade job copies attachments of existing answers to their follow-up items', async (t) => {
  const {deps, files, names} = await answered(t)
  const [copy] = await files()
  await deps.db.transaction().execute((db) => deleteFiles(db, [copy?.id ?? '']))
  await deps.db.deleteFrom('answerCopy').execute()
  await scheduleJob(deps.db, {kind: 'committee.upgrade-papers'})
  await runJobs(deps)
  t.deepEqual(await names(), ['คลัง - a.pdf'])
})

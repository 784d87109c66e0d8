import test from 'ava'
import {
  type ProceedingsFields,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'

const hiddenValue = (html: string, name: string) => new RegExp(`name="${name}" value="([^"]*)"`).exec(html)?.[1] ?? ''

/**
 * Sets up a proceedings form that is stale: since it was opened, the end time has changed and the second item was
 * resolved.
 */
async function stalePage(t: Parameters<typeof setUpUnrecordedPastMeeting>[0]) {
  const office = await setUpUnrecordedPastMeeting(t)
  const {secretary, meeting, items, plain, record} = office
  const path = `${meeting}/proceedings`
  await record(plain)
  const baseline = hiddenValue((await secretary.get(path)).text, 'baseline')
  const stale: ProceedingsFields = {...(await readProceedingsDefaults(secretary, meeting)), baseline}
  await record({ended: '12.15', ...proceedingsRowInput(items[1], {outcome: 'resolved'})})
  return {...office, path, stale}
}

test('a stale form with a field error keeps its old version, so resubmitting it still gets a conflict', async (t) => {
  const {secretary, path, stale} = await stalePage(t)
  const refused = await secretary.post(path, {...stale, opened: 'เช้า'})
  t.is(refused.status, 422)
  t.is((await secretary.post(path, {...stale, version: hiddenValue(refused.text, 'version')})).status, 409)
})

test('after an edit conflict, fields that the secretary did not change show the newly saved values, and only fields changed in both edits are listed as conflicts', async (t) => {
  const {secretary, items, path, stale} = await stalePage(t)
  const answer = await secretary.post(path, {
    ...stale,
    ...proceedingsRowInput(items[0], {outcome: 'deferred'}),
    ...proceedingsRowInput(items[1], {outcome: 'deferred'}),
  })
  t.is(answer.status, 409)
  t.regex(answer.text, /<input[^>]*name="ended"[^>]*value="12:15"/)
  const listed = [...answer.text.matchAll(/<li>([^<]*: [^<]*)<\/li>/g)].map(([, text]) => text)
  t.deepEqual(listed, ['4.2 ผลการพิจารณา: มีมติโดยไม่มีผู้คัดค้าน'], 'only the field that both changed is listed')
})

test('a saved draft of the proceedings stores only edited fields, so restoring the draft does not revert newer changes to other fields', async (t) => {
  const {secretary, meeting, items, path, stale, post, record} = await stalePage(t)
  await post(`${path}/draft`, {...stale, guests: 'นายแขก นิติกร'})
  t.like(await readProceedingsDefaults(secretary, meeting), {
    guests: 'นายแขก นิติกร',
    ended: '12:15',
    ...proceedingsRowInput(items[1], {outcome: 'resolved'}),
  })
  await post(`${path}/draft/discard`)
  await record({})
})

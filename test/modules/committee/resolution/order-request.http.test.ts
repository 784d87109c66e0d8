import test, {type ExecutionContext} from 'ava'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

/** A meeting that approved a promotion before HR drafted any order. */
async function setUpApprovedPromotion(t: ExecutionContext, secrecy = 'open') {
  const {deps, unitId, secretary, meeting} = await setUpMeetingForToday(t)
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'สมหวัง', surname: 'ก้าวหน้า'})
  const matter = agendaItemInput({title: 'เลื่อนนายสมหวัง', kind: 'delegated', parties: 'สมหวัง ก้าวหน้า', secrecy})
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, matter)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบให้เลื่อนได้', version: '1'})
  const {id: resolutionId} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const asHr = async (own: string | null = null) =>
    secretary.as((await createTestPerson(deps, {roles: ['hr-head'], unitId, officialId: own})).cookie)
  const hr = await asHr()
  /** The address to which the task on the Today page leads. */
  const task = async (client = hr) =>
    (await client.get('/')).text
      .replaceAll('&#x3D;', '=')
      .replaceAll('&amp;', '&')
      .match(/href="([^"]*resolutionId=[^"]*)"/)?.[1]
  const request = `/resolutions/${resolutionId}/order`
  const ask = (orderKind = 'promote') => postAcceptedForm(t, secretary, request, {orderKind})
  const typed = {kind: 'promote', officialId, subject: 'เลื่อน', effectiveOn: '1/2/2570', toPositionLevel: 'ชำนาญการพิเศษ'}
  return {deps, secretary, hr, asHr, item, officialId, resolutionId, request, task, ask, typed}
}

test('a resolution that needs an order is a task for HR, whose form cites the resolution', async (t) => {
  const {secretary, hr, item, officialId, resolutionId, request, task, ask, typed} = await setUpApprovedPromotion(t)
  t.is(await task(), undefined)
  t.is((await hr.post('/personnel/orders', {...typed, resolutionId})).status, 422, 'HR was not told of it yet')
  t.true((await secretary.get(item)).text.includes(request))
  t.deepEqual(await listHtmlValidationErrors((await secretary.get(request)).text), [])
  await ask()
  t.regex((await secretary.get(item)).text, /รองานบุคคลออกคำสั่งเลื่อนระดับ/)
  const fromFile = `/personnel/orders/new?kind=promote&officialId=${officialId}`
  t.is(await task(), `${fromFile}&resolutionId=${resolutionId}`)
  t.regex((await hr.get(fromFile)).text, new RegExp(`value="${resolutionId}"[^>]* checked`))
  const order = await postAcceptedForm(t, hr, '/personnel/orders', {...typed, resolutionId})
  t.regex((await hr.get(`${order}/print`)).text, /และมติ อ\.ก\.พ\.จังหวัดมุกดาหาร ในการประชุมครั้งที่ 1\/2570/)
  t.is(await task(), undefined)
  await postAcceptedForm(t, hr, `${order}/discard`, {reason: 'ร่างผิด', version: '2'})
  t.truthy(await task(), 'a cancelled draft brings the task back')
  await ask('')
  t.is(await task(), undefined)
})

test('if HR has begun the order already, the task is to cite the resolution in that draft', async (t) => {
  const {hr, resolutionId, task, ask, typed} = await setUpApprovedPromotion(t)
  const order = await postAcceptedForm(t, hr, '/personnel/orders', typed)
  await ask()
  const citation = `/resolutions/citations/${order.slice(-26)}`
  t.is(await task(), `${citation}?resolutionId=${resolutionId}`)
  await postAcceptedForm(t, hr, citation, {resolutionId, version: '1'})
  t.is(await task(), undefined)
})

test('a secret resolution keeps its text from HR, and is hidden from an HR officer whom it concerns', async (t) => {
  const {hr, asHr, officialId, resolutionId, task, ask} = await setUpApprovedPromotion(t, 'secret')
  await ask()
  t.notRegex((await hr.get('/')).text, /เลื่อนนายสมหวัง/)
  const {text} = await hr.get((await task()) ?? '')
  t.notRegex(text, /เห็นชอบให้เลื่อนได้/)
  t.regex(text, /name="secret"[^>]* checked/)
  const concerned = await asHr(officialId)
  t.is(await task(concerned), undefined)
  t.notRegex((await concerned.get(`/personnel/orders/new?resolutionId=${resolutionId}`)).text, /เลื่อนนายสมหวัง/)
})

test('a draft order follows a correction of the name of the committee whose resolution it cites', async (t) => {
  const {deps, secretary, hr, resolutionId, ask, typed} = await setUpApprovedPromotion(t)
  await ask()
  const order = await postAcceptedForm(t, hr, '/personnel/orders', {...typed, resolutionId})
  const {id} = await deps.db.selectFrom('committee').select('id').executeTakeFirstOrThrow()
  const {action, form} = (await secretary.getJson(`/committees/${id}/change`)).json()
  await postAcceptedForm(t, secretary, action, {...prefilledValues(form), name: 'คณะกรรมการบุคคล', reason: 'พิมพ์ผิด'})
  t.regex((await hr.get(`${order}/print`)).text, /และมติคณะกรรมการบุคคล ในการประชุม/)
})

test('a submitted order is outdated when its cited resolution changes, and follows it when HR updates the order', async (t) => {
  const {deps, secretary, hr, resolutionId, ask, typed} = await setUpApprovedPromotion(t)
  await ask()
  const order = await postAcceptedForm(t, hr, '/personnel/orders', {...typed, resolutionId})
  await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor'})
  const differences = async () => (await hr.getJson(order)).json().differences
  t.is(await differences(), null)
  const {id} = await deps.db.selectFrom('committee').select('id').executeTakeFirstOrThrow()
  const {action, form} = (await secretary.getJson(`/committees/${id}/change`)).json()
  await postAcceptedForm(t, secretary, action, {...prefilledValues(form), name: 'คณะกรรมการบุคคล', reason: 'พิมพ์ผิด'})
  t.regex((await differences()).items.join(), /มติคณะกรรมการบุคคล/)
  t.notRegex((await hr.get(`${order}/print`)).text, /และมติคณะกรรมการบุคคล/)
  await postAcceptedForm(t, hr, `${order}/update`, {version: '2'})
  t.is(await differences(), null)
  t.regex((await hr.get(`${order}/print`)).text, /และมติคณะกรรมการบุคคล ในการประชุม/)
})

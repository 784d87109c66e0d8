import test, {type ExecutionContext} from 'ava'
import {readLastActionSignedOnPaper} from '../../../support/modules/performance/paper-rounds.ts'
import {extractFieldError, setUpHrOfficeForPaperEntry} from '../../../support/modules/personnel/hr-papers.ts'

const reason = 'งบประมาณถูกปรับลด'
const lowered = {target1: '50', target2: '55', target3: '60', target4: '65', target5: '70'}

/**
 * Sets up an agreement recorded from paper with a result of 70, and a draft amendment that lowers that indicator's
 * targets.
 */
async function changing(t: ExecutionContext, {isProvince = false} = {}) {
  const office = await setUpHrOfficeForPaperEntry(t)
  const {agreement, send, page, post, provinceId, client} = office
  const path = await agreement({fiscalYear: '2569', ...(isProvince && {kind: 'ministry.province', unitId: provinceId})})
  const signer: Record<string, string> = isProvince ? {signer: 'นายปลัด กระทรวงดี'} : {}
  t.is((await send(`${path}/from-paper`, {doneOn: '15/10/2568', ...signer})).status, 303)
  await post(`${(await page(path)).indicators[0].href}/results/12`, {value: '70', version: '0'})
  await send(`${path}/change`, {reason}, [])
  await send((await page(path)).indicators[0].href, lowered, [])
  const record = (fields = {}) => send(`${path}/change/from-paper`, {doneOn: '20/6/2569', ...signer, ...fields})
  const print = async () => /<main.*<\/main>/s.exec((await client.get(`${path}/print?digits=arabic`)).text)?.[0] ?? ''
  return {...office, path, record, print}
}

for (const isProvince of [false, true])
  test(`a paper amendment of ${isProvince ? 'the province’s' : 'an agency’s'} agreement takes its actual date, and can be corrected and withdrawn`, async (t) => {
    const {path, record, page, send, client, print} = await changing(t, {isProvince})
    t.true((await page(path)).menu.some(({href}: {href: string}) => href === `${path}/change/from-paper`))
    t.regex(extractFieldError(await record({doneOn: '1/10/2568'}), 'doneOn'), /15 ต\.ค\./)
    t.is((await record()).status, 303)
    t.like(await page(path), {editions: [{signedOn: '2026-06-20'}], indicators: [{score: '5.00'}]})
    t.regex(await print(), /20.มิถุนายน/)
    const {correct, withdraw} = await readLastActionSignedOnPaper(client, path)
    t.regex(extractFieldError(await send(correct, {doneOn: '1/10/2568', reason}, []), 'doneOn'), /15 ต\.ค\./)
    t.is((await send(correct, {doneOn: '22/6/2569', reason}, [])).status, 303)
    t.is((await page(path)).editions[0].signedOn, '2026-06-22')
    t.regex(await print(), /22.มิถุนายน.*22.มิถุนายน/s)
    t.is((await send(withdraw, {reason}, [])).status, 303)
    t.like(await page(path), {indicators: [{score: '1.00'}], change: {reason}})
    t.notRegex(await print(), /ฉบับแก้ไขครั้งที่/)
    t.is((await record({makerSignedOn: '18/6/2569'})).status, 303)
    t.regex(await print(), /20.มิถุนายน.*18.มิถุนายน/s)
  })

test('an amendment is signed by the head in office on its date, who need not have signed the original agreement', async (t) => {
  const {deps, record, print, secretary, treasurer} = await changing(t)
  await deps.db.updateTable('agreement').set({makerName: 'นายคนเก่า ย้ายไป'}).execute()
  t.regex(extractFieldError(await record({makerName: secretary.name}), 'makerName'), /อำนาจ/)
  t.is((await record({makerName: treasurer.name})).status, 303)
  t.true((await print()).includes(`(${treasurer.name})`))
})

test('an amendment cannot be withdrawn while a later amendment is in draft', async (t) => {
  const {path, record, send, client} = await changing(t)
  await record()
  await send(`${path}/change`, {reason}, [])
  const withdraw = async () =>
    (await send((await readLastActionSignedOnPaper(client, path)).withdraw, {reason}, [])).status
  t.is(await withdraw(), 409)
  await client.post(`${path}/change/withdrawal`, {version: '1'})
  t.is(await withdraw(), 303)
})

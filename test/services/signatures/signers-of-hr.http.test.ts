import test from 'ava'
import {listDeclaredDocuments, translator} from '#core'
import {leavePath} from '#modules/personnel/leave/leave.ts'
import {type TestResponse, testDeps} from '../../support/app.ts'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {readLastActionSignedOnPaper} from '../../support/modules/performance/paper-rounds.ts'
import {isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {
  extractFieldError,
  type HrPaperOffice,
  provinceIssuerInput,
  setUpHrOfficeForPaperEntry,
} from '../../support/modules/personnel/hr-papers.ts'
import {insertTestLeave} from '../../support/modules/personnel/leave.ts'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'

type Who = 'governor' | 'treasurer' | 'clerk'

/**
 * A test case for one HR action that is signed on paper and entered later. `able` is a person authorised to sign the
 * document, and is omitted if the signer works outside the province. `concerned` is the person whom the document is
 * about, if any.
 */
type Row = {
  act: string
  field: string
  able?: Who
  concerned?: Who
  open(office: HrPaperOffice): Promise<(name: string) => Promise<TestResponse>>
}

const thai = translator('th')
const reason = 'พิมพ์ผิด'
const doneOn = '15/10/2569'
const order = {act: 'order-signed', field: 'signedByName', able: 'governor', concerned: 'clerk'} as const
const leave = {act: 'leave-decided', field: 'decidedByName', able: 'treasurer', concerned: 'clerk'} as const
const agreement = {act: 'agreement-signed', field: 'signer', able: 'governor', concerned: 'treasurer'} as const
const outside = {act: 'agreement-signed', field: 'receiverName', concerned: 'governor'} as const

async function halfSigned({agreement, provinceId, pen}: HrPaperOffice) {
  const path = await agreement({kind: 'ministry.province', unitId: provinceId})
  await pen(path, 'sign')
  return `${path}/signature`
}

const rows: Record<string, Row> = {
  'a development plan': {
    act: 'development-document-approved',
    field: 'signer',
    able: 'governor',
    async open({client, send}) {
      await send('/duties/development/edit', {aims: 'พัฒนาทีม', budget: '1'}, [])
      const {location} = await client.post('/duties/development/documents/new', {})
      return (signer) => send(`${location?.split('?')[0]}/from-paper`, {doneOn, signer})
    },
  },
  'an earlier order of the province': {
    ...order,
    async open({order, send, governor, client, page}) {
      const path = await order({...provinceIssuerInput, signedByName: governor.name})
      return async (signedByName) => {
        const answer = await send(`${path}/heading`, {signedByName}, [])
        const version = String((await page(`${path}/heading`)).form.version)
        return answer.status === 303 ? client.post(`${path}/enforcement`, {version}) : answer
      }
    },
  },
  'a corrected order': {
    ...order,
    async open({order, send, post, governor}) {
      const path = await order({...provinceIssuerInput, signedByName: governor.name})
      await post(`${path}/enforcement`, {version: '1'})
      return (signedByName) => send(`${path}/correction`, {signedByName, orderedOn: '4/1/2570', reason}, [])
    },
  },
  'an order that gets its number': {
    ...order,
    async open({order, send, pen, clerk}) {
      const path = await order({}, clerk, '/personnel/orders')
      await pen(path, 'approve')
      return (signedByName) => send(`${path}/issue`, {signedByName, signedByPost: 'ปลัดจังหวัด'}, [])
    },
  },
  'a leave form': {
    ...leave,
    open:
      async ({leave}) =>
      (decidedByName) =>
        leave({decidedByName}),
  },
  'a request for leave': {
    ...leave,
    async open({deps, clerk, send}) {
      const id = await insertTestLeave(deps, clerk.officialId, ['personal', '2027-02-01', '2027-02-01'], {
        state: 'waiting',
      })
      return (decidedByName) =>
        send(`${leavePath(id)}/decision`, {outcome: 'approve', decidedOn: '25/1/2570', decidedByName}, [])
    },
  },
  'an agreement’s receiver': {
    ...agreement,
    async open({agreement, send}) {
      const path = await agreement()
      return (signer) => send(`${path}/from-paper`, {doneOn, signer})
    },
  },
  'a change of an agreement': {
    ...agreement,
    act: 'agreement-change-signed',
    async open({agreement, send, page}) {
      const path = await agreement()
      await send(`${path}/from-paper`, {doneOn})
      await send(`${path}/change`, {reason}, [])
      await send((await page(path)).indicators[0].href, {target1: '65'}, [])
      return (signer) => send(`${path}/change/from-paper`, {doneOn: '20/12/2569', signer})
    },
  },
  'a closing sheet': {
    act: 'agreement-closing-approved',
    field: 'signer',
    able: 'governor',
    async open({agreement, send, post}) {
      await send(`${await agreement({fiscalYear: '2569'})}/from-paper`, {doneOn: '15/10/2568'})
      const path = await post('/agreements/closings/new?year=2569', {})
      return (signer) => send(`${path}/from-paper`, {doneOn, signer})
    },
  },
  'a corrected agreement': {
    ...agreement,
    async open({agreement, send, client}) {
      const path = await agreement()
      await send(`${path}/from-paper`, {doneOn: '16/10/2569'})
      return async (signer) =>
        send((await readLastActionSignedOnPaper(client, path)).correct, {doneOn, signer, reason}, [])
    },
  },
  'an agreement’s maker': {
    act: 'agreement-made',
    field: 'makerSignedOn',
    able: 'treasurer',
    async open({agreement, send}) {
      const path = await agreement()
      return async (makerName) => {
        await send(`${path}/terms`, {makerName}, [])
        return send(`${path}/from-paper`, {doneOn})
      }
    },
  },
  'the receiver above the province': {
    ...outside,
    async open(office) {
      const path = await halfSigned(office)
      return (receiverName) => office.send(path, {receiverName, signedOn: '25/1/2570'}, [])
    },
  },
  'the corrected receiver above the province': {
    ...outside,
    field: 'signer',
    async open(office) {
      const path = await halfSigned(office)
      await office.send(path, {receiverName: 'นายพิมพ์ ผิดไป', signedOn: '25/1/2570'}, [])
      const {location} = await office.hr.client.get(`${path}/correction`)
      return (signer) => office.send(location!, {signer, reason}, [])
    },
  },
  'an agency’s report': {
    act: 'agreement-reported',
    field: 'signer',
    able: 'treasurer',
    async open({agreement, send, page, post}) {
      const path = await agreement({fiscalYear: '2569'})
      await send(`${path}/from-paper`, {doneOn: '15/10/2568'})
      for (const {href} of (await page(`${path}/reports/6`)).items)
        await post(`${href}/results/6`, {note: 'ไม่มีข้อมูล', version: '0'})
      return (signer) => send(`${path}/reports/6/from-paper`, {doneOn: '10/4/2569', achievements: 'ตามหนังสือ', signer})
    },
  },
  'a round’s announcement': {
    act: 'appraisal-announced',
    field: 'signer',
    able: 'governor',
    async open({round, announce}) {
      const path = await round()
      return (signer) => announce(path, {signer})
    },
  },
  'a list of scores': {
    act: 'appraisal-scores',
    field: 'signer',
    able: 'governor',
    concerned: 'clerk',
    async open({scores, send, clerk}) {
      const path = await scores(clerk)
      return (signer) => send(path, {doneOn, signer})
    },
  },
}

/** Actions whose forms have no signer field, because the record already names the superior. */
const withoutSigner = ['appraisal-reviewed', 'individual-plan-signed', 'own-increase-answered']

test('every HR action recorded from paper has a signer test case, or has no signer field', async (t) => {
  const ofHr = (await testDeps(t)).modules.filter(({name}) =>
    ['personnel', 'performance', 'salary', 'development'].includes(name),
  )
  t.is(ofHr.length, 4)
  const known = new Set([...Object.values(rows).map(({act}) => act), ...withoutSigner])
  const declared = new Set(listDeclaredDocuments(ofHr).flatMap(({paper = {}}) => Object.keys(paper)))
  t.deepEqual([...declared].sort(), [...known].sort())
})

for (const [title, {act, field, able, concerned, open}] of Object.entries(rows))
  test(`${title}: the recorder, the person concerned and an official without authority are each rejected as signer`, async (t) => {
    const office = await setUpHrOfficeForPaperEntry(t)
    const sign = await open(office)
    const refusal = async ({name}: {name: string}) => extractFieldError(await sign(name), field)
    const typist = await refusal(office.hr)
    t.true(typist.includes(act === 'agreement-made' ? office.hr.name : thai('paperRecord.signer.typist')), typist)
    if (concerned) t.is(await refusal(office[concerned]), thai('paperRecord.signer.concerned'))
    t.regex(await refusal(office.secretary), /อำนาจ/)

    const signer = able ? office[able].name : 'นายปลัด กระทรวงดี'
    const answer = await sign(signer)

    t.is(answer.status, 303, extractErrorText(answer.text))
    t.false(isAwaitingVerification(answer))
    t.true((await office.auditor.client.get('/recorded-later')).text.includes(signer))
    t.deepEqual(await readOpenAlertTexts(office.auditor.client), [])
  })

for (const [title, alerts] of [
  ['an agency’s report', 0],
  ['a round’s announcement', 1],
] as const)
  test(`${title} raises ${alerts ? 'an' : 'no'} alert for an unregistered signer`, async (t) => {
    const office = await setUpHrOfficeForPaperEntry(t)
    const sign = await rows[title]?.open(office)
    const signer = 'นายนอก ทะเบียน'
    t.is((await sign?.(signer))?.status, 303)
    t.true((await office.auditor.client.get('/recorded-later')).text.includes(signer))
    t.is((await readOpenAlertTexts(office.auditor.client)).length, alerts)
  })

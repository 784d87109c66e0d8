// The published values are quoted from the tests of the R package jfa (github.com/koenderks/jfa).
import test from 'ava'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

test('the sampling calculator reproduces published sample sizes and upper error limits', async (t) => {
  const {client} = (await setUpAuditOffice(t)).auditor
  const program = await createApiClient(client)
  const ask = async (query: string) => (await program.get(`/audit/sampling/${query}`)).json()
  // The expected values below come from the AICPA guide Audit Sampling (2017), tables A-1, C-1 and A-3.
  t.is((await ask('size?method=attribute&confidence=95&tolerable=5&expected=2')).n, 181)
  t.is((await ask('size?method=monetary&confidence=95&tolerable=10&expected=2')).n, 47)
  t.is(Math.ceil((await ask('bound?method=attribute&confidence=95&n=25&deviations=0')).upperPercent * 10), 113)
  // The expected value comes from EZ-Quant, the sampling software of the US Defense Contract Audit Agency.
  t.is((await ask('size?method=attribute&confidence=90&tolerable=8&expected=0&population=500')).n, 27)
  // The expected values below come from Touw and Hoogduin (2011), pages 125 and 144.
  t.is((await ask('bound?method=attribute&confidence=90&n=102&deviations=0&population=1200')).upperItems, 25)
  const {upperPercent} = await ask('bound?method=monetary&confidence=95&n=145&taints=0.4,-1,0.5,0.19887')
  t.is(upperPercent.toFixed(6), '3.251936')
})

test('the calculator’s page gives its answer in words, and a reader of no audit unit gets neither page nor figures', async (t) => {
  const {auditor, staff} = await setUpAuditOffice(t)
  const path = '/audit/sampling/size?method=attribute&confidence=95&tolerable=5&expected=2'
  t.regex((await auditor.client.getJson(path)).json().answer.title, /181/)
  t.is((await auditor.client.getJson('/audit/sampling/size')).json().answer, null)
  const {client} = await staff('unit-head', 'หัวหน้าหน่วย')
  for (const reader of [client, await createApiClient(client)]) t.is((await reader.get(path)).status, 403)
})

test('invalid calculator input is rejected at its fields and is preserved', async (t) => {
  const {client} = (await setUpAuditOffice(t)).auditor
  const program = await createApiClient(client)
  const refusals = {
    'size?method=x&confidence=100&tolerable=5&expected=5': ['method', 'confidence', 'expected'],
    'size?method=attribute&confidence=95': ['tolerable'],
    'size?method=attribute&confidence=99.99&tolerable=5&expected=4.9999&population=1000000000': ['tolerable'],
    'size?method=monetary&confidence=95&tolerable=0.01': ['tolerable'],
    'bound?method=attribute&confidence=95&n=60': ['deviations'],
    'bound?method=attribute&confidence=95&n=60&deviations=61&population=59': ['deviations', 'population'],
    'bound?method=monetary&confidence=95&n=60&deviations=2': ['deviations'],
    'bound?method=monetary&confidence=95&n=1&taints=1,1': ['taints'],
    'bound?method=monetary&confidence=95&n=1e99&taints=25': ['n', 'taints'],
  }
  for (const [query, fields] of Object.entries(refusals)) {
    t.is((await program.get(`/audit/sampling/${query}`)).status, 422, query)
    const {text} = await client.get(`/audit/sampling/${query}`)
    t.deepEqual(
      [...text.matchAll(/id="f-(\w+)-error"/g)].map(([, name]) => name),
      fields,
      query,
    )
  }
  t.regex((await client.get('/audit/sampling/size?confidence=high')).text, /value="high"/)
})

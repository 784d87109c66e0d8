import test, {type ExecutionContext} from 'ava'
import {defineInvariant, transact} from '#core'
import {loadApprovalKinds} from '#services/approvals'
import {parseDocumentHtml} from '#services/documents'
import {buildWordFile} from '#services/documents/word/word.ts'
import {storeFile} from '#services/files'
import {runJobs, scheduleJob} from '#services/jobs'
import {consoleCaller} from '../../support/console.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {readApprovalPage} from '../../support/services/paper-office.ts'
import {
  extractErrorFields,
  requestIdFromPath,
  sampleScanUpload,
  setUpPaperSigningOffice,
} from '../../support/services/pen-office.ts'

async function folder(t: ExecutionContext) {
  const office = await setUpPaperSigningOffice(t)
  const papers = [await office.waiting(), await office.waiting({route: 'long', matter: 'hiring'})]
  const query = papers.map((paper) => `papers=${requestIdFromPath(paper)}`).join('&')
  const signed = {
    papers: papers.map((paper) => `${requestIdFromPath(paper)}.1`),
    'signer-head-of-office': office.chiefId,
    'signedOn-head-of-office': '11/1/2570',
    'signer-governor': office.governorId,
    'signedOn-governor': '12/1/2570',
  }
  const send = (more = {}, by = office.clerk) =>
    by.client.upload('/decisions/folder', {...signed, ...more}, sampleScanUpload)
  const states = async () =>
    (await office.deps.db.selectFrom('decision').select('state').orderBy('id').execute()).map(({state}) => state)
  return {...office, papers, query, send, states}
}

test('several approval requests are printed as one file, and their signatures are recorded together with one scan', async (t) => {
  const {clerk, papers, query, send, states} = await folder(t)
  t.truthy((await readApprovalPage(clerk, '/decisions/paper')).folder)
  const {text} = await clerk.client.get(`/decisions/folder/print?${query}`)
  t.is(text.match(/บันทึกข้อความ/g)?.length, 2)
  const word = await readWordXml(await buildWordFile(parseDocumentHtml(text), 'แฟ้ม'))
  t.is(word.replaceAll('\u200b', '').match(/ใบสั่งการ/g)?.length, 2)
  t.is((await clerk.client.get(`/decisions/folder?${query}`)).status, 200)
  t.is((await send()).status, 303)
  t.deepEqual(await states(), ['approved', 'approved'])
  for (const paper of papers) t.is((await readApprovalPage(clerk, paper)).files.length, 1)
})

test('paper signatures for a batch of approval requests are saved all or nothing, and the error names the request that fails', async (t) => {
  const {clerk, papers, send, states, record, chiefId} = await folder(t)
  const refused = await send({'signedOn-head-of-office': '13/1/2570'})
  t.deepEqual(extractErrorFields(refused), ['papers', 'signedOn-governor'])
  t.true(refused.text.includes(`: ${(await readApprovalPage(clerk, papers[1] ?? '')).title} `))
  t.deepEqual(extractErrorFields(await send({'signedOn-governor': ''})), ['papers', 'signedOn-governor'])
  t.deepEqual(extractErrorFields(await send({papers: []})), ['papers'])
  await record(papers[1] ?? '', {signer: chiefId, outcome: 'agree', signedOn: '11/1/2570'})
  t.regex((await send()).text, /สถานะของบางเรื่องเปลี่ยนไปแล้ว/)
  t.deepEqual(await states(), ['open', 'open'])
})

test('a signing folder excludes secret requests and other users’ requests, and the front office cannot print it', async (t) => {
  const {deps, clerk, auditor, staff, query, send, states} = await folder(t)
  const front = await staff('front-office', 'หน้าห้อง')
  for (const {client} of [auditor, front]) t.is((await client.get(`/decisions/folder/print?${query}`)).status, 303)
  t.is((await send({}, auditor)).status, 422)
  Object.assign((await loadApprovalKinds(deps.modules)).get('purchase') ?? {}, {
    isSecret: async (_: unknown, id: string) => id === secret,
  })
  const {subjectId: secret} = await deps.db
    .selectFrom('decision')
    .select('subjectId')
    .orderBy('id')
    .executeTakeFirstOrThrow()
  const {text} = await clerk.client.get(`/decisions/folder/print?${query}`)
  t.is(text.match(/บันทึกข้อความ/g)?.length, 1)
  t.regex(text, /มี 1 เรื่องที่ไม่ได้รวมไว้/)
  t.is((await send()).status, 422)
  t.deepEqual(await states(), ['open', 'open'])
})

test('the scan of a signed folder is encrypted, and opens only for somebody who may read every request in it', async (t) => {
  const {deps, clerk, papers, send} = await folder(t)
  await send()
  t.deepEqual(await deps.db.selectFrom('file').select('sealed').execute(), [{sealed: 1}, {sealed: 1}])
  const [{href}] = (await readApprovalPage(clerk, papers[1] ?? '')).files
  t.is((await clerk.client.get(href)).status, 200)
  Object.assign((await loadApprovalKinds(deps.modules)).get('purchase') ?? {}, {scanReaders: async () => []})
  t.is((await clerk.client.get(href)).status, 404)
})

test('the upgrade encrypts the scans of folders that earlier releases stored, and no other scan', async (t) => {
  const {deps, papers} = await folder(t)
  const [first = '', second = ''] = papers.map(requestIdFromPath)
  const {name, bytes} = sampleScanUpload
  await transact(deps, await consoleCaller(deps), async (tx) => {
    for (const subjectId of [first, second]) await storeFile(tx, {subject: 'Decision', subjectId, name, bytes})
  })
  async function sealedAfterJob(office: typeof deps) {
    await scheduleJob(office.db, {kind: 'files.seal'})
    await runJobs(office)
    return (await office.db.selectFrom('file').select('sealed').execute()).map(({sealed}) => sealed)
  }
  t.deepEqual(await sealedAfterJob(deps), [1, 1])
  const alone = await folder(t)
  await transact(alone.deps, await consoleCaller(alone.deps), (tx) =>
    storeFile(tx, {subject: 'Decision', subjectId: requestIdFromPath(alone.papers[0] ?? ''), name, bytes}),
  )
  t.deepEqual(await sealedAfterJob(alone.deps), [0])
})

test('signatures from a folder are recorded despite a violation of an invariant, and the violation is stored', async (t) => {
  const {deps, send, states} = await folder(t)
  const trial = defineInvariant({
    name: 'trial.request',
    record: 'Decision',
    table: 'decision',
    correctedBy: 'recall',
    check: ({state}: {state: string}) => (state === 'approved' ? [{message: {key: 'decision.problem.movedOn'}}] : []),
  })
  ;(deps.invariants as unknown[]).push(trial)
  t.is((await send()).status, 303)
  t.deepEqual(await states(), ['approved', 'approved'])
  t.is((await deps.db.selectFrom('invariantViolation').select('id').execute()).length, 2)
})

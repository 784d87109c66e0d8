import test from 'ava'
import {dataRequestsUrl, locationHeader, setUpDataProtectionOffice} from '../../support/modules/privacy/privacy.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {listStoredFileIds, samplePngUpload} from '../../support/services/attachments.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

test('a written data request can have its receipt date corrected, then its answer withdrawn, and then be withdrawn itself', async (t) => {
  const {guardian, deps} = await setUpDataProtectionOffice(t)
  const letter = {
    kind: 'see',
    from: 'public',
    applicant: 'นางมี นา',
    contact: '042',
    identifiedBy: 'บัตร',
    words: 'ขอดู',
    receivedOn: '5/1/2569',
  }
  const path = (await guardian.upload(`${dataRequestsUrl}/new`, letter, [samplePngUpload])).location ?? ''
  const [wrongScans = 'none'] = await listStoredFileIds(deps)
  t.is(await submitWithReason(guardian, `${path}/receipt`, {wrongScans, receivedOn: '4/1/2570'}), 303)
  t.deepEqual(await listStoredFileIds(deps), [])
  t.is(
    await submitWithReason(guardian, `${path}/answer`, {state: 'granted', answer: 'ให้แล้ว', answeredOn: '8/1/2570'}),
    303,
  )
  t.is(await submitWithReason(guardian, `${path}/receipt`, {receivedOn: '9/1/2570'}), 422)
  t.is(await submitWithReason(guardian, `${path}/receipt`, {receivedOn: '5/1/2570'}), 303)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`), 303)
  t.like(await deps.db.selectFrom('dataRequest').selectAll().executeTakeFirstOrThrow(), {
    state: 'waiting',
    answer: null,
    dueOn: '2027-02-04',
  })
  t.is((await guardian.get(`${path}/letter`)).status, 404)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`), 303)
  t.regex((await guardian.get(path)).text, /ถอนแล้ว/)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`), 403)
})

test('withdrawing the approval of a personal data request blocks access to the data copy, and only the applicant can withdraw a request that they submitted', async (t) => {
  const {guardian, officer, grant} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await officer.postJson(`${dataRequestsUrl}/own`))
  await grant(path)
  t.is(await submitWithReason(officer, `${path}/withdrawal`), 403)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`), 303)
  t.is((await officer.get(`${path}/copy`)).status, 409)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`), 403)
  t.is(await submitWithReason(officer, `${path}/withdrawal`), 303)
})

test('a file wrongly attached to the answer to a data request can be removed when the answer is withdrawn, but not by the applicant', async (t) => {
  const {guardian, officer, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await officer.postJson(`${dataRequestsUrl}/own`))
  await guardian.upload(`${path}/answer`, {state: 'granted', answeredOn: '15/1/2570'}, [
    samplePngUpload,
    {...samplePngUpload, name: 'right.pdf', bytes: sampleFileBytes.pdf},
  ])
  const [wrong = '', right = ''] = await listStoredFileIds(deps)
  t.is(await submitWithReason(guardian, `${path}/withdrawal`, {wrongScans: wrong}), 303)
  t.is(await submitWithReason(officer, `${path}/withdrawal`, {wrongScans: right}), 403)
  t.deepEqual(await listStoredFileIds(deps), [right])
})

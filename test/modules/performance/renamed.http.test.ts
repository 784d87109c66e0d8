import test from 'ava'
import {
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../support/modules/performance/agreements.ts'

test('an agreement shows its agency’s new name only if the renaming took effect by the end of its fiscal year', async (t) => {
  const {deps, hr, unitId, drafted} = await setUpAgreementOffice(t)
  await drafted()
  const naming = {manner: 'change', since: '1/10/2569', version: '1', ministry: 'กระทรวงการคลัง'}
  await postExpectingRedirect(t, hr.client, `/personnel/units/${unitId}/naming`, {...naming, name: 'สำนักงานชื่อใหม่'})
  const {id} = await deps.db.selectFrom('agreement').select('id').executeTakeFirstOrThrow()
  const shown = async () => JSON.stringify({...(await readAgreementPage(hr, `/agreements/${id}`)), history: null})
  t.regex(await shown(), /ชื่อใหม่/)
  await deps.db.updateTable('agreement').set({fiscalYear: 2569}).execute()
  t.notRegex(await shown(), /ชื่อใหม่/)
})

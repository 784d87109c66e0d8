import test from 'ava'
import {registerOrVerifyKeys} from '#core'
import {seedProvince} from '#example/province.ts'
import {exportOfficials, switchToCurrentEncryptionKeys} from '#modules/personnel'
import {serve} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {onceOf} from '../../../../support/database.ts'
import {createSeededTestDeps} from '../../../../support/example.ts'
import {createTestPerson} from '../../../../support/people.ts'

const lost = {field: Buffer.alloc(32, 7), index: Buffer.alloc(32, 8), file: Buffer.alloc(32, 9)}

onceOf(test)(
  'after the key file is lost, the register stays usable with new keys, and a workbook restores the national IDs',
  async (t) => {
    const deps = await createSeededTestDeps(t, seedProvince)
    const caller = await consoleCaller(deps)
    await registerOrVerifyKeys(deps.db, deps.keys, 'secret')
    const {bytes} = await exportOfficials(deps, caller, {asOf: deps.clock.today()})
    const after = {...deps, keys: lost}
    await t.throwsAsync(registerOrVerifyKeys(after.db, lost, 'secret'), {message: /keys renew/})

    const {given: input, missing} = await switchToCurrentEncryptionKeys(after, caller, bytes)
    await registerOrVerifyKeys(after.db, lost, 'secret')
    t.true(input > 300, `${input} given back, ${missing} missing`)
    t.true(missing < 20)
    t.deepEqual(
      await switchToCurrentEncryptionKeys(after, caller, bytes),
      {given: 0, missing},
      'a second time changes nothing',
    )

    const {id: unitId} = await after.db
      .selectFrom('unit')
      .select('id')
      .where('kind', '=', 'province')
      .executeTakeFirstOrThrow()
    const {cookie} = await createTestPerson(after, {roles: ['hr-head'], unitId})
    const hr = (await serve(t, after)).as(cookie)
    const someone = await after.db.selectFrom('official').select('id').executeTakeFirstOrThrow()
    t.is((await hr.get(`/personnel/officials/${someone.id}`)).status, 200)
    t.is((await hr.get('/personnel/imports')).status, 200)
  },
)

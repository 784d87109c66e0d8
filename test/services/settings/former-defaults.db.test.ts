import test from 'ava'
import {readSetting, requireLetterNumberPrefix} from '#services/settings'
import {knownSettings} from '#services/settings/setting.ts'
import {testDay, testDeps} from '../../support/app.ts'

test('a new installation has no Mukdahan-specific defaults, and cannot number a letter until its prefix is set', async (t) => {
  const {db} = await testDeps(t)
  t.notRegex(JSON.stringify(knownSettings), /มุกดาหาร|มห \d/)
  t.deepEqual(await readSetting(db, 'centre.places', testDay), [])
  await t.throwsAsync(requireLetterNumberPrefix(db, testDay), {message: /noLetterPrefix/})
})

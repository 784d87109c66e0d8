import {read, utils} from '@e965/xlsx'
import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'

test('an English workbook has translated terms for a person, and the stored terms for a program', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  async function download(headers: Record<string, string>): Promise<string> {
    const answer = await fetch(`${hr.url}/personnel/officials/retirements/export.xlsx?lang=en`, {headers})
    t.is(answer.status, 200)
    return Object.values(read(await answer.bytes()).Sheets)
      .map((sheet) => utils.sheet_to_csv(sheet))
      .join()
  }
  const {secret} = await createApiClient(hr)
  t.notRegex(await download({cookie: hr.cookie ?? ''}), /สำนักงานจังหวัดมุกดาหาร/)
  t.regex(await download({authorization: `Bearer ${secret}`}), /สำนักงานจังหวัดมุกดาหาร/)
})

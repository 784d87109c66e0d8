import {read, utils} from '@e965/xlsx'
import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

test('an English workbook has translated terms, and a Thai workbook the stored terms', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  async function download(lang: string): Promise<string> {
    const answer = await fetch(`${hr.url}/personnel/officials/retirements/export.xlsx?lang=${lang}`, {
      headers: {cookie: hr.cookie ?? ''},
    })
    t.is(answer.status, 200)
    return Object.values(read(await answer.bytes()).Sheets)
      .map((sheet) => utils.sheet_to_csv(sheet))
      .join()
  }
  t.notRegex(await download('en'), /สำนักงานจังหวัดมุกดาหาร/)
  t.regex(await download('th'), /สำนักงานจังหวัดมุกดาหาร/)
})

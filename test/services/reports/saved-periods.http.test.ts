import test from 'ava'
import {modules} from '#app/modules.ts'
import {leaveRecordsPath, leaveYearPath} from '#modules/personnel/leave/leave.ts'
import {officialsPath} from '#modules/personnel/official/official.ts'
import {withQuery} from '#web'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {readPageModel} from '../../support/modules/salary/salary.ts'
import {signedInClient} from '../../support/people.ts'

test('no ready report has a fixed year or day, which a saved copy would keep', async (t) => {
  for (const {lists} of modules)
    for (const {title, query} of ((await lists?.()) ?? []).flatMap(({reports}) => reports ?? []))
      t.notRegex(JSON.stringify(query), /"(2[4-7]\d\d|\d{4}-\d\d-\d\d)"/, title)
})

test('a list names the year or day that a relative filter stands for, and is saved with the relative filter', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const leave = await readPageModel(hr, `${leaveYearPath}?year=last&countBy=agency`)
  t.is(leave.title, 'วันลาปีงบประมาณ 2569')
  t.regex(decodeURIComponent(leave.save), /year=last/)
  t.regex((await readPageModel(hr, `${leaveRecordsPath}?in.fromDay=thisFiscalYear`)).chips[0].label, /ปีงบประมาณนี้/)
  const staff = await readPageModel(hr, `${officialsPath}?asOf=lastFiscalYear&countBy=agency`)
  t.regex(staff.chips.map(({label}: {label: string}) => label).join(), /สิ้นปีงบประมาณที่แล้ว \(30 ก.ย. 2569\)/)
  t.regex(decodeURIComponent(staff.save), /asOf=lastFiscalYear/)
  const form = await hr.get(`${officialsPath}?asOf=lastFiscalYear&panel=filters`)
  t.regex(form.text, /value="30\/0?9\/2569"/)
  const [{name, value}] = (await readPageModel(hr, `${officialsPath}?asOf=lastFiscalYear&panel=filters`)).filters.form
    .keep
  const submit = async (asOf: string) =>
    decodeURIComponent((await readPageModel(hr, withQuery(officialsPath, {[name]: value, asOf, countBy: 'kind'}))).save)
  t.regex(await submit(value.split(' ')[1]), /asOf=lastFiscalYear/)
  t.notRegex(await submit('1/4/2569'), /lastFiscalYear/)
  t.is((await hr.getJson(`${leaveYearPath}?year=constructor`)).status, 422)
})

import test, {type ExecutionContext} from 'ava'
import {setUpStaffListOffice} from '../../../../support/modules/personnel/roster.ts'

const staff = '/personnel/officials'

async function setUp(t: ExecutionContext) {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {birthDate: '5/3/2510', enteredOn: '1/10/2540'})
  await add('ขจร', {birthDate: '5/3/2511', enteredOn: '1/10/2540'})
  const namesAt = async (path: string) => {
    const {status, text} = await hr.get(path)
    return [status, ...['กมล', 'ขจร'].filter((name) => text.includes(name))]
  }
  return {hr, namesAt}
}

test('the staff list, its JSON and all its exports refuse a value that cannot be read', async (t) => {
  const {hr, namesAt} = await setUp(t)
  const queries = ['notTrainedSince', 'asOf', 'knownOn', 'from.age', 'kind', 'to.retiresOn'].map(
    (name) => `${name}=31/9/2570`,
  )
  for (const query of queries) {
    const background = `/workbook/export?${new URLSearchParams({form: 'csv', list: query})}`
    for (const end of [`?${query}`, `/workbook/export.csv?${query}`, `/export.xlsx?${query}`, background])
      t.deepEqual(await namesAt(staff + end), [422], end)
    t.deepEqual(Object.keys((await hr.getJson(`${staff}?${query}`)).json().error.fields), [query.split('=')[0]])
  }
  t.deepEqual(await namesAt(`${staff}/workbook/export.csv?asOf=30/9/2569`), [200, 'กมล', 'ขจร'])
  t.deepEqual(await namesAt(`${staff}?countBy=nothing`), [422])
})

test('the standard export has only the officials whom the page’s further filters select', async (t) => {
  const {namesAt} = await setUp(t)
  for (const query of ['to.lastDay=30/9/2570', 'is.retirementYear=2570', 'to.lastDay=30/9/2570&asOf=1/12/2569'])
    t.deepEqual(await namesAt(`${staff}/workbook/export.csv?${query}`), [200, 'กมล'], query)
  for (const end of ['', '/workbook/export.csv'])
    t.deepEqual(await namesAt(`${staff}${end}?to.lastDay=30/9/2570&knownOn=1/12/2569`), [422])
})

test('a browser that follows a link with an invalid value is told the value, and is led to the list without it', async (t) => {
  const {hr} = await setUp(t)
  const text = (await hr.get(`${staff}/export.xlsx?status=all&to.lastDay=31/9/2570`)).text.replaceAll('&#x3D;', '=')
  t.regex(text, /ลิงก์นี้มีค่าที่ไม่ถูกต้อง.*“31\/9\/2570” \(to.lastDay\)/s)
  t.true(text.includes(`href="${staff}?status=all"`))
})

test('the printed personnel record refuses a date that cannot be read', async (t) => {
  const {hr} = await setUp(t)
  const [{href}] = (await hr.getJson(staff)).json().items
  t.is((await hr.get(`${href}/record?asOf=30/9/2569`)).status, 200)
  t.is((await hr.get(`${href}/record?asOf=31/9/2569`)).status, 422)
})

test('a page that refuses a filter offers no export, which would leave that filter out', async (t) => {
  const {hr} = await setUp(t)
  const exportLink = /href="[^"]*\.(xlsx|csv)/
  for (const name of ['to.retiresOn', 'asOf', 'knownOn']) {
    t.regex(
      (await hr.get(`${staff}?${name}=${name === 'to.retiresOn' ? '1/10/2570' : '15/1/2570'}`)).text,
      exportLink,
      name,
    )
    const {text} = await hr.get(`${staff}?${name}=31/9/2569`)
    t.notRegex(text, exportLink, name)
    t.regex(text, /class="lead"[^>]*>ระบบไม่แสดงรายการ/, name)
  }
})

test('a date range that selects nobody is not reported as an empty register', async (t) => {
  const {hr} = await setUp(t)
  const emptyOf = async (query: string) => (await hr.getJson(`${staff}?${query}`)).json().empty
  t.deepEqual(await emptyOf('to.retiresOn=30/9/2560'), await emptyOf('q=ไม่มีชื่อนี้'))
})

import test from 'ava'
import {buildQrCodeDataUrl} from '#lib'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {buildEditionSignature} from '#services/documents/original/archived-signature.ts'
import {changeSettings} from '#services/settings'
import {insertSignature} from '#services/signatures'
import {redactPathForLog} from '../../../src/web/http/request.ts'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordPart, readWordXml} from '../../support/formats/word.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {unescapeTemplateHtml} from '../../support/pages/html.ts'
import {buildLetterheadHtml, setUpDocumentArchive} from '../../support/services/issued.ts'

const letter = `${buildLetterheadHtml('มห 0017/9')}<p>ให้ย้ายสมชาย</p>`

test('a document’s public verification page shows its number, date and hash, and none of its content', async (t) => {
  const {deps, client, issue} = await setUpDocumentArchive(t)
  const {row, print, text, check} = await issue(letter)
  const {hash, ...told} = (await client.getJson(check)).json()
  t.deepEqual(told, {
    title: 'ตรวจสอบเอกสาร',
    crumbs: [],
    number: 'มห 0017/9',
    issuedOn: '2027-01-12',
    superseded: false,
    changedBySigner: false,
  })
  t.regex(hash, /^([\da-f]{8} ?){4}$/)
  t.false(row.hash.includes(hash.slice(0, 8)), 'the plain hash would give withheld passages away')
  const page = (await client.get(check)).text
  t.regex(page, /มห 0017\/9[\s\S]*12 มกราคม/)
  t.notRegex(page, /สมชาย|สมศรี|sample/)
  t.is(redactPathForLog(check), '/verify/...')
  t.true(unescapeTemplateHtml(text).includes(buildQrCodeDataUrl(client.url + check)))
  t.regex(text, /PUBLIC_URL/)

  deps.config.publicUrl = 'https://mukda.example'
  const inThai = unescapeTemplateHtml((await client.get(`${print}?digits=thai`)).text)
  t.true(inThai.includes(buildQrCodeDataUrl(`https://mukda.example${check}`)) && inThai.includes(hash))
  t.notRegex(inThai, /PUBLIC_URL/)
  const footer = await readWordPart(await downloadBytes(client, `${print}?digits=thai&as=word`), 'word/footer1.xml')
  t.true(footer.includes('<wp:anchor') && footer.replace(/<[^>]*>/g, '').includes(hash))
})

test('the verification page extracts the document number from a letter, a memorandum or an order, and shows none if the number was left blank', async (t) => {
  const {client, issue} = await setUpDocumentArchive(t)
  const numberOf = async (head: string) => (await client.getJson((await issue(head)).check)).json().number
  t.is(
    await numberOf('<header><p class="memo-line"><span><strong>ที่</strong> มห 3</span><span>5</span></p></header>'),
    'มห 3',
  )
  t.is(await numberOf('<p class="sign-sample">ที่ 12 / 2570</p>'), '12 / 2570')
  t.is(await numberOf(`${buildLetterheadHtml('....')}<p>ที่ บ้านเลขที่ 5</p>`), null)
})

test('an invented verification code, a destroyed document and an altered document all get the same 404', async (t) => {
  const {deps, client, issue} = await setUpDocumentArchive(t)
  const {row, check} = await issue(letter)
  const refusal = (await client.getJson('/verify/x')).json().error.message
  const refused = async (path: string) => {
    const answer = await client.getJson(path)
    t.deepEqual([answer.status, answer.json().error?.message], [404, refusal], path)
  }
  await refused(check.slice(0, -1) + (check.endsWith('A') ? 'B' : 'A'))
  for (const code of [row.id, '_'.repeat(40), 'ก'.repeat(40)]) await refused(`/verify/${encodeURI(code)}`)
  const destroy = () =>
    writeFixtureInTransaction(deps, (_, tx) => wipeDataAttachedToRecords(tx, {Link: [row.subjectId]}))
  for (const change of [{sheet: row.sheet.replace('ให้', 'ห้าม')}, {issuedOn: '2027-01-11'}, {edition: 2}]) {
    await destroy()
    await refused(check)
    await issue('', {...row, ...change})
    await refused(check)
  }
  await destroy()
  await issue('', row)
  t.is((await client.get(check)).status, 200)
})

test('the verification page marks a replaced version as superseded, without giving the reason', async (t) => {
  const {client, issue} = await setUpDocumentArchive(t)
  const first = await issue(letter)
  const second = await issue(letter, {subjectId: first.row.subjectId, edition: 2, reason: 'สะกดผิด'})
  const {text} = await client.get(first.check)
  t.regex(text, /มีการออกฉบับแก้ไขแทน/)
  t.notRegex(text, /สะกดผิด/)
  t.false((await client.getJson(second.check)).json().superseded)
})

test('if the signer changed the text, the verification page says that the signed original prevails, without showing the changes', async (t) => {
  const {deps, client, issue} = await setUpDocumentArchive(t)
  const {row, check} = await issue(letter)
  t.notRegex((await client.get(check)).text, /ให้ถือตามต้นฉบับ/)
  await writeFixtureInTransaction(deps, (db, tx) =>
    insertSignature(db, {...buildEditionSignature(tx, row, null), signerChanges: 'ตัดข้อสอง'}),
  )
  const {text} = await client.get(check)
  t.regex(text, /ให้ถือตามต้นฉบับ/)
  t.notRegex(text + (await client.getJson(check)).text, /ตัดข้อสอง/)
})

test('no QR code is printed on a secret document, on a document archived after the fact, or when the setting is off', async (t) => {
  const {deps, client, issue} = await setUpDocumentArchive(t)
  t.notRegex((await issue(`<p class="secrecy">ลับ</p>${letter}`)).text, /imprint/)
  t.notRegex((await issue(letter, {afterwards: 1})).text, /imprint/)
  const {check} = await issue(letter)
  await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', {'office.paperCode': 'off'}))
  t.notRegex((await issue(letter)).text, /imprint/)
  t.is((await client.get(check)).status, 200)
})

test('a Word file uses the office’s font, with a different Sarabun font as its fallback', async (t) => {
  const {deps, client, issue} = await setUpDocumentArchive(t)
  const {print} = await issue(letter)
  async function named() {
    const file = await downloadBytes(client, `${print}?as=word`)
    const xml = (await readWordXml(file)) + (await readWordPart(file, 'word/styles.xml'))
    const table = /w:name="(.*?)"><w:altName w:val="(.*?)"/.exec(await readWordPart(file, 'word/fontTable.xml'))
    t.deepEqual([...new Set(xml.match(/(?<=w:(cs|ascii)=")[^"]*/g))], [table?.[1]])
    return table?.slice(1)
  }
  t.deepEqual(await named(), ['TH SarabunPSK', 'TH Sarabun New'])
  for (const name of ['TH Sarabun New', 'A&B']) {
    await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', {'office.typeface': name}))
    t.deepEqual(await named(), [name.replace('&', '&amp;'), 'TH SarabunPSK'])
  }
})

// Table-driven tests of who is accepted as the signer of an action recorded from paper, in the four-account office.
import type {ExecutionContext, TestFn} from 'ava'
import {translator} from '#core'
import type {Client} from '../app.ts'
import {sampleScanUpload} from '../modules/audit/audit-paper.ts'
import {extractFormErrors} from '../modules/audit/audit-plans.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../modules/personnel/comparison.ts'
import {type FourAccountOffice, setUpFourAccountOffice} from './four-accounts.ts'

type Named = {name: string}
type Account = Named & {client: Client}

type SignerForm = {
  typist: Account
  path: string
  postTo?: string
  /** The form's fields, except the signer and the version. */
  fields: Record<string, string | string[]>
  /** The signer's field, if it is not `signer`. */
  field?: string
  /** The files to upload. The default is one scan in the field `scans`. */
  files?: (typeof sampleScanUpload)[]
  /**
   * The person who may sign, and whom the form should suggest. Defaults to the governor. The test also checks that the
   * user filling in the form cannot name themselves as signer, unless they are this person.
   */
  signer?: Named
  concerned?: Named
  /** The user who checks the entry against its scan. Needed only if the document concerns the user who enters it. */
  second?: Account
}

/**
 * A test case for who may be named as the signer of an action that was signed on paper and entered later. `act` is the
 * action's key in a document's `paper`. `via` labels the case if the action has several forms.
 */
export type SignerTestCase = {
  act: string
  via?: string
  open(t: ExecutionContext, office: FourAccountOffice): Promise<SignerForm>
}

/** Returns the beginning of a signer error message, before any date or name. */
const refusal = (key: string) =>
  translator('th')(`paperRecord.signer.${key}`, {day: '2027-01-25', names: ''}).slice(0, 20)

export function declareSignerTests(test: TestFn, rows: readonly SignerTestCase[]): void {
  for (const {act, via, open} of rows)
    test(`${act}${via ? ` (${via})` : ''} is signed only by somebody with the power`, async (t) => {
      const office = await setUpFourAccountOffice(t)
      const powerless = await office.official('ธรรมดา ไร้อำนาจ', office.treasury)
      const form = await open(t, office)
      const {typist, path, field = 'signer', signer = office.governor, concerned, second} = form
      const {text} = await typist.client.get(path)
      const version = /name="version" value="(\d+)"/.exec(text)?.[1] ?? '0'
      const send = ({name}: Named) =>
        typist.client.upload(
          form.postTo ?? path,
          {version, ...form.fields, [field]: name},
          form.files ?? sampleScanUpload,
        )
      const offers = ({name}: Named) => text.includes(`value="${name}"`)
      t.true(offers(signer), 'the signer is offered')
      const barred = {powerless, ...(signer !== typist && {typist}), ...(concerned && {concerned})}
      for (const [why, person] of Object.entries(barred)) {
        const sent = await send(person)
        t.is(sent.status, 422, why)
        // Accept any error text when the rejected signer is the person whom the document concerns, because some forms
        // have their own message for that case.
        const expected = `href="#f-${field}(-0)?">[^<]*${why === 'concerned' ? '' : refusal(why)}`
        t.true(new RegExp(expected).test(sent.text), `${why}: ${extractFormErrors(sent.text)}`)
      }
      const sent = await send(signer)
      t.is(sent.status, 303, extractFormErrors(sent.text))
      t.is(isAwaitingVerification(sent), second !== undefined)
      if (second) await confirmAsSecondPerson(second.client, sent)
      const listed = office.deps.db.selectFrom('signature').selectAll().where('act', '=', act)
      const standing = await listed.where('withdrawnOn', 'is', null).orderBy('id', 'desc').executeTakeFirst()
      t.like(standing, {signer: signer.name, unverified: 0, comparedByName: second?.name ?? null})
    })
}

/** Tests how many alerts a signer raises who is not in the personnel register. `alerts` names the acts to test. */
export function declareUnregisteredSignerTests(
  test: TestFn,
  rows: readonly SignerTestCase[],
  alerts: Record<string, number>,
): void {
  for (const {act, via, open} of rows.filter(({act}) => act in alerts))
    test(`${act}${via ? ` (${via})` : ''} raises ${alerts[act] ? 'an' : 'no'} alert for an unregistered signer`, async (t) => {
      const office = await setUpFourAccountOffice(t)
      const {db} = office.deps
      const {typist, path, postTo = path, fields, field = 'signer', files = sampleScanUpload} = await open(t, office)
      const countAlerts = async () => (await db.selectFrom('alert').select('id').execute()).length
      const before = await countAlerts()
      const signer = 'นายนอก ทะเบียน'
      const version = /name="version" value="(\d+)"/.exec((await typist.client.get(path)).text)?.[1] ?? '0'
      const sent = await typist.client.upload(postTo, {version, ...fields, [field]: signer}, files)
      t.is(sent.status, 303, extractFormErrors(sent.text))
      const stored = db.selectFrom('signature').selectAll().where('act', '=', act).orderBy('id', 'desc')
      t.like(await stored.executeTakeFirst(), {signer, unverified: 1})
      t.is(await countAlerts(), before + (alerts[act] ?? 0))
    })
}

import type {ExecutionContext} from 'ava'
import {type Role, type Tx, transact} from '#core'
import type {DocketStepDetails, DocketStepName} from '#modules/integrity/docket/details.ts'
import {createDocket, type NewDocket} from '#modules/integrity/docket/docket.actions.ts'
import {docketPath, newStepPath} from '#modules/integrity/docket/docket.ts'
import {assignPersonToDocket} from '#modules/integrity/docket/guard.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildStepContext, type NewStep, writeStep} from '#modules/integrity/step/step-write.ts'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import {type Client, serve, type TestResponse, testDeps} from '../../app.ts'
import {submitSetUpForm} from '../../client.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {signedScanUpload, testSignerName} from '../../services/moving-in/case.ts'
import {insertTestOfficial} from '../personnel/officials.ts'
import {seedTestUnits} from '../personnel/units.ts'

type Fields = Record<string, string | string[]>

/** An official with an account. */
export type TestOfficialClient = Client & {name: string; officialId: string; accountId: string}

/** Returns the names of the invalid fields in a JSON error response. */
export const listInvalidFields = (answer: TestResponse): string[] => Object.keys(answer.json().error?.fields ?? {})

/**
 * Sets up a province for tests of complaint and disciplinary cases (dockets). It has the users who manage cases and
 * sign their documents, and a treasury official as the accused.
 */
export async function setUpComplaintCaseOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const treasury = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const nobody = await serve(t, deps)
  const bySystem = async <T>(act: (tx: Tx) => Promise<T>) => transact(deps, await consoleCaller(deps), act)

  async function colleague(
    called: string,
    roles: Role[] = [],
    more: Partial<ParsedOfficial> = {},
  ): Promise<TestOfficialClient> {
    const [firstName = '', surname = ''] = called.split(' ')
    const officialId = await insertTestOfficial(deps, more.unitId ?? treasury, {firstName, surname, ...more})
    const name = `นาย${called}`
    const {cookie, accountId} = await createTestPerson(deps, {roles, unitId: province, officialId, name})
    return {...nobody.as(cookie), name, officialId, accountId}
  }
  const head = await colleague('หาญ ดูแลคน', ['hr-head'])
  const officer = await colleague('อุทัย รับเรื่อง', ['hr-officer'])
  const chief = await colleague('ชาติ สำนักดี', ['head-of-office'])
  const governor = await colleague('เกรียง เมืองมั่น', ['governor'])
  const accused = await colleague('จำเลย สมมุติ')

  /** Creates a docket without its form, and assigns the HR officer as its case officer. */
  async function docket(entry: Partial<NewDocket> = {}, against: Pick<TestOfficialClient, 'officialId'>[] = [accused]) {
    const ids = against.map(({officialId}) => officialId)
    const {docket, accused: rows} = await bySystem(async (tx) => {
      const usual = {kind: 'complaint', channel: 'letter', category: 'corruption', anonymous: 0} as const
      const written = {title: 'เรียกรับเงินจากผู้รับจ้าง', what: 'ขอเงินก่อนเบิกจ่าย', receivedOn: '2026-10-01'}
      const held = await loadOfficialPositionsOnDate(tx.db, ids, tx.today)
      const people = held.map((who) => ({...who, administration: who.administration ?? 'provincial'}))
      const begun = await createDocket(tx, {unitId: province, ...usual, ...written, ...entry}, {accused: people})
      await assignPersonToDocket(tx, begun, {name: officer.name, officialId: officer.officialId}, 'officer')
      return begun
    })
    const {id, reference} = docket
    const path = docketPath(id)
    const accusedIds = ids.map((of) => rows.find((row) => row.officialId === of)?.id ?? '')
    const page = async (who: Client = head) => (await who.getJson(path)).json()

    /** Stores a completed step directly, without its form or its side effects. */
    const write = <K extends DocketStepName>(step: NewStep<K>, accusedId: string | null = null) =>
      bySystem(
        async (tx) => (await writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id), accusedId), step)).id,
      )
    const put = <K extends DocketStepName>(
      kind: K,
      details: DocketStepDetails[K],
      onDay?: string,
      accusedId: string | null = null,
    ) => write({kind, details, ...(onDay && {onDay})} as never, accusedId)

    /**
     * Submits the form for a procedural step of the case as JSON. The step is dated today, unless `fields` has `onDay`.
     */
    const send = (kind: DocketStepName, fields: Fields = {}, who: Client = officer, accusedId: string | null = null) =>
      who.postJson(newStepPath(id, kind, accusedId), {onDay: deps.clock.today(), ...fields})

    const proposedSteps = () =>
      deps.db.selectFrom('docketStep').where('docketId', '=', id).where('state', '=', 'proposed')

    /** Returns the address and the current version of the form that signs the docket's pending approval request. */
    async function signatureForm() {
      const {id, version} = await deps.db
        .selectFrom('decision')
        .select(['id', 'version'])
        .where('id', 'in', proposedSteps().select('decisionId'))
        .executeTakeFirstOrThrow()
      return {action: `/decisions/${id}/signature`, version}
    }

    /**
     * Signs the docket's pending approval request as each user in `by`.
     * @returns The response to the last signature.
     */
    async function sign(by: Client[] = [chief, governor], fields: Fields = {}): Promise<TestResponse> {
      const answers = []
      for (const who of by) {
        const {action, version} = await signatureForm()
        const outcome = who === by.at(-1) ? {outcome: 'approve', ...fields} : {outcome: 'agree'}
        answers.push(await who.postJson(action, {...outcome, version}))
        if (answers.at(-1)?.status === 409) break
      }
      return answers.at(-1) as TestResponse
    }

    /** Records a procedural step of the case through its form, and has the step signed if it requires a signature. */
    async function take(...[kind, fields, who = officer, accusedId = null]: Parameters<typeof send>): Promise<void> {
      await submitSetUpForm(who, newStepPath(id, kind, accusedId), {onDay: deps.clock.today(), ...fields})
      if (await proposedSteps().select('id').where('kind', '=', kind).executeTakeFirst())
        for (const signer of [chief, governor]) {
          const {action, version} = await signatureForm()
          await submitSetUpForm(signer, action, {outcome: signer === governor ? 'approve' : 'agree', version})
        }
      t.pass()
    }

    /**
     * Records a docket step as already signed on paper, by posting the step's form with a signer and a scanned
     * document.
     */
    const fromPaper = (kind: DocketStepName, fields: Fields, who: Client = officer) =>
      who.upload(`${newStepPath(id, kind)}?paper=1`, {signer: testSignerName, ...fields}, signedScanUpload)
    return {id, reference, address: path, accusedIds, page, write, put, send, sign, take, fromPaper}
  }
  return {
    deps,
    named,
    province,
    treasury,
    nobody,
    bySystem,
    colleague,
    head,
    officer,
    chief,
    governor,
    accused,
    docket,
  }
}

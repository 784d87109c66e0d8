import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {defineInvariant, type Module, type Reader, runAndRollBack, type Tx, transact, type Violation} from '#core'
import {Refusal} from '#lib'
import {replaceStoredViolations} from '#services/invariants/violation.store.ts'
import type {JobRun} from '#services/jobs'
import {collectTasks} from '#services/tasks'
import {field, formGroup} from '#web'
import {serve, testDeps} from '../../support/app.ts'
import {addAccount, createTestPerson} from '../../support/people.ts'

const taken = {key: 'control.problem.notSigned'}

const listNames = (db: Reader) => db.selectFrom('account').select(['id', 'name']).execute()

/** In this office, one account stands for a post. Another account holds the post if its name is the post's ID. */
async function office(t: ExecutionContext, violation: Partial<Violation> = {}) {
  const oneHolder = defineInvariant({
    name: 'trial.post',
    record: 'Account',
    table: 'account',
    correctedBy: 'change',
    touchedBy: {
      hears: ['Account'],
      ids: async (db, events) =>
        (await listNames(db))
          .filter(({id, name}) => /^\w{26}$/.test(name) && events.some(({subjectId}) => subjectId === id))
          .map(({name}) => name),
    },
    async load(db, ids) {
      const all = await listNames(db)
      return ids.map((id) => ({id, holders: all.filter(({name}) => name === id).length}))
    },
    check: ({holders}: {holders: number}) =>
      holders > 1 ? [{message: taken, field: 'process', size: holders - 1, ...violation}] : [],
  })
  async function rename(tx: Tx, id: string, name: string) {
    await tx.db.updateTable('account').set({name}).where('id', '=', id).execute()
    tx.record({type: 'identity.account.renamed', subject: 'Account', subjectId: id})
  }
  const trial: Module = {
    name: 'trial',
    invariants: [oneHolder],
    pages: {
      under: ['trial'],
      read: async () => (router, deps) => {
        const form = formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow'})
        for (const name of ['process', 'risk'])
          form(name, {
            path: `/trial/${name}/:id/:paper`,
            fields: {[name]: field.text(40)},
            async run(tx, _, input, {param}) {
              if (param('paper') === 'signed') tx.recordsSignedPaper()
              await rename(tx, param('id'), String(input[name]))
            },
          })
      },
    },
  }
  const deps = await testDeps(t, {modules: [...modules, trial]})
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(admin.cookie)
  const add = async (name = 'ว่าง') => (await addAccount(deps, {name})).accountId
  const post = await add('ตำแหน่ง')
  const countHolders = async () => (await listNames(deps.db)).filter(({name}) => name === post).length
  const appoint = (id: string, name = post) => transact(deps, admin.caller, (tx) => rename(tx, id, name))
  const listTasks = async (caller = admin.caller) =>
    (await collectTasks(deps, caller)).filter(({label}) => label.key === 'invariant.task')
  async function submit(name: string, paper = 'draft') {
    const path = `/trial/${name}/${await add()}/${paper}`
    const first = await client.post(path, {[name]: post, confirmed: 'none'})
    const confirmed = /name="confirmed" value="(\w+)"/.exec(first.text)?.[1] ?? ''
    return {first, confirm: () => client.post(path, {[name]: post, confirmed})}
  }
  return {deps, admin, oneHolder, post, add, rename, appoint, countHolders, listTasks, submit}
}

test('a violation is refused at the field that caused it, or above a form without that field', async (t) => {
  const {submit, countHolders} = await office(t)
  t.is((await submit('process')).first.status, 303)
  const atField = await submit('process')
  t.is(atField.first.status, 422)
  t.regex(atField.first.text, /id="f-process-error"/)
  const above = await submit('risk')
  t.is(above.first.status, 409)
  t.is((await above.confirm()).status, 409)
  t.is(await countHolders(), 1)
})

test('a stored violation can be kept or reduced but not increased, and its owner has a task until it is gone', async (t) => {
  const {deps, admin, post, add, appoint, listTasks} = await office(t)
  const [first, second, third] = [await add(post), await add(post), await add(post)]
  await appoint(first)
  await t.throwsAsync(appoint(await add()), {instanceOf: Refusal})
  await replaceStoredViolations(deps, {caller: admin.caller} as JobRun)
  t.like(await listTasks(), {length: 1, 0: {about: taken, href: `/accounts/${post}`}})
  t.deepEqual(await listTasks((await createTestPerson(deps, {roles: ['auditor']})).caller), [])
  await transact(deps, admin.caller, async (tx) => {
    await tx.db.updateTable('account').set({name: 'ว่าง'}).where('id', '=', second).execute()
    tx.record({type: 'identity.account.renamed', subject: 'Account', subjectId: post})
  })
  t.is((await listTasks()).length, 1)
  await appoint(third, 'ว่าง')
  t.deepEqual(await listTasks(), [])
})

test('a violation that the office may mean is asked once, and leaves no task', async (t) => {
  const {deps, admin, post, add, submit, countHolders, listTasks} = await office(t, {asks: true})
  await add(post)
  const {first, confirm} = await submit('process')
  t.deepEqual([first.status, await countHolders()], [409, 1])
  t.deepEqual([(await confirm()).status, await countHolders()], [303, 2])
  await replaceStoredViolations(deps, {caller: admin.caller} as JobRun)
  t.deepEqual(await listTasks(), [])
})

test('a signed paper is recorded with a task, unless a field can remove the violation or the paper is a duplicate', async (t) => {
  const {post, add, submit, countHolders, listTasks} = await office(t)
  await add(post)
  t.is((await submit('process', 'signed')).first.status, 422)
  const {first, confirm} = await submit('risk', 'signed')
  t.regex(first.text, /เอกสารนี้ลงนามแล้ว/)
  t.deepEqual([(await confirm()).status, await countHolders(), (await listTasks()).length], [303, 2, 1])

  const strict = await office(t, {isDuplicate: true})
  await strict.add(strict.post)
  t.is((await (await strict.submit('risk', 'signed')).confirm()).status, 409)
})

test('an effect that would cause a violation is held, and the other effects of the transaction are applied', async (t) => {
  const {deps, admin, post, add, rename, countHolders} = await office(t)
  const [other, old] = [await add('อีกตำแหน่ง'), await add('ตำแหน่งเดิม')]
  const effects: [string, string][] = [
    [await add(), post],
    [await add(), post],
    [await add(old), old],
    [await add(), other],
    [await add(), old],
  ]
  await add(old)
  const held = await transact(deps, admin.caller, async (tx) => {
    const reasons = []
    for (const [id, name] of effects) reasons.push(await tx.applyOrHold(() => rename(tx, id, name)))
    return reasons
  })
  t.deepEqual(held, [[], [taken], [], [], [taken]])
  t.is(await countHolders(), 1)
  t.is((await listNames(deps.db)).filter(({name}) => name === other).length, 1)
})

test('of several concurrent changes that are each valid alone, only one is saved', async (t) => {
  const {add, appoint, countHolders} = await office(t)
  const ids = [await add(), await add(), await add(), await add()]
  const outcomes = await Promise.allSettled(ids.map((id) => appoint(id)))
  t.is(outcomes.filter(({status}) => status === 'fulfilled').length, 1)
  t.is(await countHolders(), 1)
})

test('a trial run and a form’s check find the violation that saving would', async (t) => {
  const {deps, admin, oneHolder, post, add, rename} = await office(t)
  const id = await add()
  const tryOut = () => runAndRollBack(deps, admin.caller, (tx) => rename(tx, id, post))
  await tryOut()
  await add(post)
  await t.throwsAsync(tryOut(), {instanceOf: Refusal})
  const today = deps.clock.today()
  t.deepEqual(oneHolder.listProblems(today, {holders: 3}, {holders: 2}), [{field: 'process', message: taken}])
  t.deepEqual(oneHolder.listProblems(today, {holders: 2}, {holders: 3}), [])
})

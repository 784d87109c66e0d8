import test from 'ava'
import {translator} from '#core'
import {findAccountActor} from '#services/accounts'
import {collectTasks, isTaskPending} from '#services/tasks'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../../support/services/notices.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'

const translate = translator('th')

onceOf(test)(
  'each notification in the example province links only to pages that its recipient may read, and names no person or record',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    disablePermissionReplay(deps)
    const nobody = await serve(t, deps)
    const mails = await (await enableTestEmailNotifications(t, deps, nobody.url)).morning(deps.clock.today())
    const accounts = await deps.db.selectFrom('account').selectAll().where('closedAt', 'is', null).execute()
    const surnames = (await deps.db.selectFrom('official').select(['firstName', 'surname']).execute()).map(
      ({firstName, surname}) => `${firstName} ${surname}`,
    )
    t.true(mails.length >= 15, `${mails.length} mails`)
    for (const {id, accountName} of accounts) {
      const client = await signedInClient(deps, nobody, accountName)
      const mine = (await collectTasks(deps, await loadCallerOfClient(deps, client))).filter(isTaskPending)
      const own = mails.filter(({rcpt}) => rcpt === testEmailAddress(id))
      t.is(own.length, mine.length > 0 ? 1 : 0, accountName)
      const lines: {text: string}[] = (await client.getJson('/line')).json().lines
      const all = [...own.flatMap(({subject, text}) => [subject, text]), ...lines.map(({text}) => text)].join('\n')

      for (const link of new Set(all.match(/http:\S+/g))) {
        const path = link.slice(nobody.url.length)
        t.true(['/', '/account/notices', ...mine.map(({href}) => href)].includes(path), `${accountName} ${path}`)
        t.notRegex(path, /^\/(integrity|damrongtham)|tort/)
        t.is((await client.get(path)).status, 200, `${accountName} ${path}`)
        t.not((await nobody.get(path)).status, 200, path)
      }

      const actor = await findAccountActor(deps.db, id, deps.clock.today())
      if (!actor) throw new Error(accountName)
      const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
      const hidden = [...surnames, ...accounts.map(({name}) => name).filter((name) => name.includes(' '))]
      for (const module of deps.modules) {
        const tasks = await collectTasks(deps, caller, {modules: [module]})
        const values = tasks
          .flatMap(({label, about}) => [label, about])
          .flatMap((it) => Object.values(it?.values ?? {}))
        hidden.push(...values.map(String).filter((it) => it.length > 8 && /[ก-๙]/.test(it)))
        if (module.discreet) hidden.push(...tasks.map(({label}) => translate(label.key, label.values)))
      }
      t.deepEqual(
        hidden.filter((it) => all.includes(it)),
        [],
        accountName,
      )
      t.notRegex(all, /\{\{|\$t\(|undefined|…/)
    }
  },
)

import {type Action, can, type Deps} from '#core'
import {forbidden} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {type Ctx, field, optionsOf, type Routes} from '#web'
import {below, leadAbout, matterForms} from '../desk/matter-form.ts'
import {matterPath, matterSubject} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {closeMatter, reopenMatter} from './closing.actions.ts'
import {correctionRoutes} from './correction.routes.ts'
import {letterRoutes} from './letter.routes.ts'
import {note, noteHelped, replyChannelsOf, tell} from './telling.actions.ts'
import {askingFields, closingFields, fieldLabels, replyChannelOptions, tellingFields} from './telling.fields.ts'
import {usualText} from './telling.page.ts'
import {joinedTo, resultOf} from './telling.store.ts'
import {closedBy, endsOf, longest, tellable, whyOnlyWithdrawn} from './telling.ts'

export function tellingRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'matter')
  const at = (name: string) => ({
    path: below(':id', name),
    version: ({version}: MatterTable) => version,
    page: leadAbout(name),
  })
  const tellableNow = async (matter: MatterTable) =>
    tellable(matter, (await resultOf(deps.db, matter.id)) !== undefined)
  const loadFor = (action: (matter: MatterTable) => Action<'Matter'>) => async (ctx: Ctx) => {
    const matter = await openMatter(ctx, deps, 'edit')
    if (!can(ctx.state.caller.ability, action(matter), matterSubject, matter)) throw forbidden()
    return matter
  }
  const closable = loadFor(closedBy)
  const settleable = loadFor(() => 'settle')

  form('telling', {
    ...at('telling'),
    elsewhere: async (matter) => ((await tellableNow(matter)).length > 0 ? null : matterPath(matter.id)),
    fields: tellingFields,
    async widgets(matter, t) {
      const whats = await tellableNow(matter)
      if (whats.length === 0) return {...textOnly, what: null, alone: null, way: null, onDay: null, letter: null}
      const channels = await replyChannelsOf(deps, deps.db, matter)
      const hasJoined = (await joinedTo(deps.db, matter.id)).length > 0
      const fixed = matter.state === 'answered' && {help: await usualText(deps, matter)}
      return {
        what: {options: optionsOf(whats, 'matter.told', t).map((option) => ({...option, ...fixed}))},
        words: fixed ? null : {optional: false},
        alone: hasJoined && whats.includes('progress') ? {} : null,
        way: {options: replyChannelOptions(matter, channels, t)},
        letter: channels.includes('letter') ? {} : null,
      }
    },
    async values(matter) {
      const what = (await tellableNow(matter)).at(matter.state === 'ours' ? 0 : -1)
      return what && {what, words: await usualText(deps, matter), way: matter.replyWay, onDay: deps.clock.today()}
    },
    run: (tx, {id}, input, {version}) => tell(tx, deps, id, {...input, version}),
  })
  form('asking', {...at('asking'), fields: askingFields, run: (tx, {id}, input) => noteHelped(tx, deps, id, input)})
  form('closing', {
    ...at('closing'),
    load: closable,
    elsewhere: (matter) => (endsOf(matter).length > 0 ? null : matterPath(matter.id)),
    fields: closingFields,
    widgets(matter, t) {
      const options = optionsOf(endsOf(matter), 'matter.outcome', t)
      if (options.length === 0) return {...textOnly, outcome: null, elsewhere: null, closedOn: null}
      if (options.length > 1) return {outcome: {options}}
      return {outcome: {options, help: `closing.problem.${whyOnlyWithdrawn(matter)}`}, elsewhere: null}
    },
    run: (tx, {id}, input, {version}) => closeMatter(tx, deps, id, {...input, version}),
  })
  form('reopening', {
    ...at('reopening'),
    load: settleable,
    elsewhere: ({id, state}) => (state === 'closed' ? null : matterPath(id)),
    fields: {words: field.textarea(longest, fieldLabels('reopening'))},
    run: (tx, {id}, input, {version}) => reopenMatter(tx, deps, id, {...input, version}),
  })
  form('noting', {
    ...at('noting'),
    fields: {
      words: field.textarea(longest, fieldLabels('noting')),
      files: field.files({label: 'door.files', accept: acceptedFiles()}),
    },
    run: (tx, {id}, {words, files}) => note(tx, deps, id, words, files),
  })
  letterRoutes(router, deps)
  correctionRoutes(router, deps)
}

/** What he typed comes back even when somebody else has done it meanwhile. */
const textOnly = {words: {max: longest, optional: false}}

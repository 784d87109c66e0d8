import type {Deps} from '#core'
import {forbidden} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {problemAt} from '#web/fields'
import {hasWrongField, titled} from '../desk/matter-form.ts'
import {matterPath} from '../matter/matter.ts'
import {linkClock} from './clock.ts'
import {enterAct} from './entry.actions.ts'
import {actNames, acts, isOnPaper, mayEnter} from './entry.ts'
import {agenciesOf} from './letter.ts'
import {agencyOptions, entryFields} from './link.fields.ts'
import {entriesOf, originOf} from './link.store.ts'
import {linkPath} from './link.ts'
import {linkCrumbs, openLink} from './opened.ts'

export function entryRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const form = formGroup(router, deps, {messages: 'link', keyOf: (name) => `link.act.${name}`, above: linkCrumbs})
  for (const name of actNames) {
    const act = acts[name]
    const path = `${linkPath(':id')}/${name}`
    async function load(ctx: Ctx) {
      const link = await openLink(ctx, deps)
      if (!mayEnter(ctx.state.caller.ability, act, link)) throw forbidden()
      return {...link, onPaper: isOnPaper(ctx.state.caller.ability, act, link)}
    }
    form(name, {
      path,
      load,
      elsewhere: async (link) =>
        act.when(link, await originOf(db, link))
          ? null
          : {location: linkPath(link.id), flash: {key: 'link.problem.notNow'}},
      fields: entryFields,
      async widgets({unitId, agencyId, onPaper}) {
        const dayLabel = name === 'receipt' ? 'link.field.receivedOn' : onPaper && 'link.form.paperOn'
        const agencies = name === 'not-ours' && (await agenciesOf(db, unitId, clock.today()))
        const options = agencies && agencyOptions(agencies.filter(({id}) => id !== agencyId))
        return {
          onDay: dayLabel ? {label: dayLabel, optional: false} : null,
          letter: onPaper ? {} : null,
          words: act.words ? {label: `link.act.${name}.words`, optional: act.words === 'optional'} : null,
          ...(options ? {agencyId: {label: 'link.act.not-ours.agencyId', options}} : {agencyId: null, outside: null}),
          dueOn: name === 'more' ? {optional: false} : null,
          files: act.by === 'answer' && (act.words || onPaper) ? {} : null,
        }
      },
      suggest: async () => ({onDay: clock.today(), dueOn: (await linkClock(deps, db)).dueAfter(clock.today())}),
      version: ({version}) => version,
      async page({id, title, agencyName: agency, onPaper}, t) {
        const lead = onPaper ? t('link.form.paperLead', {agency}) : t(`link.act.${name}.lead`)
        const isCheck = name === 'accepted' || name === 'more'
        const answer = isCheck && (await entriesOf(db, [id])).find(({kind}) => kind === 'answer')
        const checked = answer ? ` · ${t('link.form.answered', {agency, words: answer.words ?? ''})}` : ''
        return {...titled(`link.act.${name}.${onPaper ? 'paper' : 'label'}`, t), lead: `${title} · ${lead}${checked}`}
      },
      check: (input) =>
        hasWrongField(input) && act.words === 'required' && input.words === null
          ? [problemAt('words', 'form.required')]
          : [],
      run: (tx, {id}, {files, ...input}, {version}) => enterAct(tx, deps, {id, name, version}, input, files),
      redirect: (_, {id, matterId}) =>
        name === 'accepted' ? matterPath(matterId) : `${linkPath(id)}${name === 'revealed' ? '/print' : ''}`,
      ...(name === 'revealed' && {flash: null}),
    })
  }
}

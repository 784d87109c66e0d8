import {z} from 'zod'
import {type Deps, transact} from '#core'
import {addressesOf} from '#services/mail'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalText, readForm} from '#web/fields'
import {paperToSend, sendByMail, standOf} from './dispatch.actions.ts'
import {isOfEdition, lastWays, wayLine} from './dispatch.page.ts'
import {deliveriesOf, stateOf} from './dispatch.store.ts'
import {dispatchPath} from './dispatch.ts'

const longest = 4000

const dispatchInput = z.object({
  accounts: z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform((given) => [given ?? []].flat().filter(Boolean)),
  addresses: optionalText(longest),
  stand: optionalText(400),
})

const readRequest = ({params}: Ctx) =>
  [{subject: String(params.subject), id: String(params.id)}, String(params.paper)] as const

export function dispatchRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: dispatchPath({subject: ':subject', id: ':id'}, ':paper'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const {back} = await sendByMail(tx, deps, ...readRequest(ctx), readForm(dispatchInput, ctx.state.body))
        return back
      })
      return {location, flash: {key: 'dispatch.said'}}
    },
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const [of, name] = readRequest(ctx)
  const t = translatorFor(ctx)
  const paper = await paperToSend(deps, ctx.state.caller, of, name)
  const [recipients, links] = await Promise.all([paper.recipients(), deliveriesOf(deps.db, of)])
  const accountIds = recipients.flatMap(({accountId}) => accountId ?? [])
  const known = await addressesOf(deps.db, accountIds)
  const options = recipients.flatMap(({accountId, name: label}) =>
    accountId && known.has(accountId) ? [{value: accountId, label}] : [],
  )
  const names = recipients.filter(({accountId}) => !known.has(accountId ?? '')).map((each) => each.name)
  const reached = lastWays(links, paper).filter((link) => stateOf(link) !== 'failed')
  const values = {
    accounts: options
      .map(({value}) => value)
      .filter((id) => !reached.some((link) => link.accountId === id && isOfEdition(link, paper))),
    addresses: reached.flatMap((link) => (link.accountId || isOfEdition(link, paper) ? [] : link.recipient)).join('\n'),
  }
  const fields: FieldDefinition[] = [
    {name: 'accounts', kind: 'checkboxes', label: 'dispatch.field.accounts', options, optional: true},
    {
      name: 'addresses',
      kind: 'textarea',
      label: 'dispatch.field.addresses',
      help: `dispatch.field.${names.length > 0 ? 'without' : 'addressesHelp'}`,
      values: {names: names.join(', ')},
      optional: options.length > 0,
      max: longest,
      rows: 3,
    },
  ]
  const {label, edition, back, help} = paper
  const kind = deps.modules.find(({records}) => records?.[of.subject])?.records?.[of.subject]
  const record = (await kind?.names?.(deps.db, [of.id], ctx.state.lang))?.get(of.id) ?? label
  const place = {
    title: t('dispatch.title'),
    above: [{label: record, href: back}],
    lead: `${t('dispatch.lead', {label, edition})} ${t(help ?? 'dispatch.help.word')}`,
    verb: t('dispatch.send'),
    action: dispatchPath(of, name),
    back,
    hidden: [{name: 'stand', value: standOf(paper, links)}],
  }
  const page = formPage(place, options.length > 0 ? fields : fields.slice(1), formState, t, values)
  const earlier = links.filter((link) => link.paper === name).map((link) => wayLine(link, t))
  show(ctx, deps, 'dispatch/form', {...page, ways: earlier.reverse()}, formState.status)
}

import type {Translate} from '#core'
import {notFound} from '#lib'
import type {Ctx} from '#web'
import {correctionReason} from '#web'

type Mistaken<R, Entry> = {
  load(ctx: Ctx): Promise<R>
  /** The part of the path that holds the entry's id. */
  param: string
  /** The record's entries that can be withdrawn. */
  entries(record: R, ctx: Ctx): Promise<Entry[]>
  describe(entry: Entry, t: Translate): string
}

/** The part of a form that withdraws one entry of a record as a mistake. The change gets the record with its `entry`. */
export const mistakeForm = <R, Entry extends {id: string}>({load, param, entries, describe}: Mistaken<R, Entry>) => ({
  async load(ctx: Ctx) {
    const record = await load(ctx)
    const entry = (await entries(record, ctx)).find(({id}) => id === ctx.params[param])
    if (!entry) throw notFound()
    return {...record, entry}
  },
  fields: {reason: correctionReason},
  page: ({entry}: {entry: Entry}, t: Translate) => ({
    title: t('auditSlip.mistake.title'),
    lead: t('auditSlip.mistake.lead', {what: describe(entry, t)}),
    verb: t('auditSlip.mistake.submit'),
  }),
  flash: 'auditSlip.mistake.said',
})

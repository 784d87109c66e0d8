import {type FormState, formPage} from '#web'
import type {MeetingReader} from '../meeting/meeting-reading.ts'
import type {Citable} from './citation.store.ts'
import {citedText} from './citation.ts'
import {citationPath} from './register.ts'

type CitationPageData = {
  order: {id: string; subject: string; version: number; resolutionId: string | null}
  found: readonly Citable[]
  text: string
  /** Whether there are more resolutions to search than those that decided this order. */
  searches: boolean
}

export function citationPage(
  {order, found, text, searches}: CitationPageData,
  formState: FormState,
  {t}: MeetingReader,
) {
  const path = citationPath(order.id)
  const back = `/personnel/orders/${order.id}`
  const place = {
    title: t('resolutions.cite.title'),
    lead: t('resolutions.cite.lead', {order: order.subject}),
    verb: t('resolutions.cite.submit'),
    above: [{label: order.subject, href: back}],
    action: path,
    back,
    version: order.version,
  }
  const options = [
    ...found.map((row) => ({
      value: row.id,
      label: citedText(row),
      help: row.secrecy === 'open' ? `${row.title}: ${row.text}` : row.title,
    })),
    {value: '', label: t('resolutions.cite.none')},
  ]
  return {
    ...formPage(
      place,
      [{name: 'resolutionId', kind: 'radios', label: 'resolutions.cite.field', options}],
      formState,
      t,
      {
        resolutionId: order.resolutionId ?? found[0]?.id ?? '',
      },
    ),
    search: searches
      ? {
          action: path,
          q: text,
          label: t('resolutions.cite.search'),
          placeholder: t('resolutions.cite.searchHelp'),
          keep: [],
        }
      : null,
    empty:
      found.length === 0 && order.resolutionId === null
        ? {
            why: t(text ? 'resolutions.noneFound' : 'resolutions.cite.nothing'),
            todo: t('resolutions.cite.nothingTodo'),
            action: null,
          }
        : null,
  }
}

import type {May} from './addresses.ts'

const keeps: May = ['centre-head', 'centre-officer']
const reads: May = [...keeps, 'governor', 'deputy-governor', 'head-of-office']

const answers: May = ['district-contact', 'unit-head']
const linkForms = (of: string, names: string[], may: May) =>
  Object.fromEntries(
    names.flatMap((name) => ['GET', 'POST'].map((method) => [`${method} /damrongtham/${of}/:id/${name}`, may])),
  )

export const centreAddresses: Record<string, May> = {
  'GET /damrongtham/matters/:id': reads,

  // desk
  'GET /damrongtham': reads,
  'GET /damrongtham/matters': reads,
  'POST /damrongtham/matters': keeps,
  'GET /damrongtham/matters/new': keeps,
  'POST /damrongtham/matters/new': keeps,
  'POST /damrongtham/matters/alike': keeps,
  'POST /damrongtham/matters/:id/receipt': keeps,
  'GET /damrongtham/matters/:id/correction': keeps,
  'POST /damrongtham/matters/:id/correction': keeps,
  'GET /damrongtham/matters/:id/reveal': keeps,
  'POST /damrongtham/matters/:id/reveal': keeps,
  'GET /damrongtham/matters/:id/code': keeps,
  'POST /damrongtham/matters/:id/code': keeps,
  'GET /damrongtham/matters/:id/contact': keeps,
  'POST /damrongtham/matters/:id/contact': keeps,
  'GET /damrongtham/matters/:id/joining': keeps,
  'POST /damrongtham/matters/:id/joining': keeps,
  'GET /damrongtham/matters/:id/parting': keeps,
  'POST /damrongtham/matters/:id/parting': keeps,
  'GET /damrongtham/matters/:id/hiding': ['centre-head'],
  'POST /damrongtham/matters/:id/hiding': ['centre-head'],

  // sorting and telling
  'GET /tell': 'public',
  'POST /tell': 'public',
  'GET /tell/follow': 'public',
  'POST /tell/follow': 'public',
  'GET /tell/follow/words': 'public',
  'POST /tell/follow/words': 'public',
  'GET /tell/follow/helped': 'public',
  'POST /tell/follow/helped': 'public',
  'GET /tell/follow/files': 'public',
  'POST /tell/follow/files': 'public',
  'POST /tell/follow/end': 'public',
  'GET /damrongtham/matters/:id/sorting': keeps,
  'POST /damrongtham/matters/:id/sorting': keeps,
  'GET /damrongtham/matters/:id/handover': keeps,
  'POST /damrongtham/matters/:id/handover': keeps,
  'GET /damrongtham/matters/:id/telling': keeps,
  'POST /damrongtham/matters/:id/telling': keeps,
  'GET /damrongtham/matters/:id/asking': keeps,
  'POST /damrongtham/matters/:id/asking': keeps,
  'GET /damrongtham/matters/:id/closing': keeps,
  'POST /damrongtham/matters/:id/closing': keeps,
  'GET /damrongtham/matters/:id/noting': keeps,
  'POST /damrongtham/matters/:id/noting': keeps,
  'GET /damrongtham/matters/:id/reopening': ['centre-head'],
  'POST /damrongtham/matters/:id/reopening': ['centre-head'],
  'GET /damrongtham/matters/:id/handover/print': keeps,
  'GET /damrongtham/matters/:id/telling/:telling/print': reads,
  'GET /damrongtham/matters/:id/telling/:telling/copy': keeps,
  'POST /damrongtham/matters/:id/telling/:telling/copy': keeps,

  // service link
  'GET /damrongtham/links': [...reads, ...answers],
  'GET /damrongtham/links/:id': [...reads, ...answers],
  'GET /damrongtham/links/:id/print': [...reads, ...answers],
  'GET /damrongtham/links/:id/reminders/:nth': [...reads, ...answers],
  ...linkForms('matters', ['links/new'], keeps),
  ...linkForms('links', ['receipt', 'progress', 'answer', 'not-ours'], [...keeps, ...answers]),
  ...linkForms('links', ['correct', 'on', 'accepted', 'more', 'ended', 'revealed'], keeps),
  ...linkForms('links', ['disclosed'], ['centre-head']),

  // consumers and permissions
  'GET /tell/manuals': 'public',
  'GET /damrongtham/matters/:id/consumer/papers/:paper': keeps,
  'GET /damrongtham/matters/:id/consumer/:step': keeps,
  'POST /damrongtham/matters/:id/consumer/:step': keeps,
  'GET /damrongtham/permissions/manuals/new': keeps,
  'POST /damrongtham/permissions/manuals/new': keeps,
  'GET /damrongtham/permissions/manuals/:id/edition': keeps,
  'POST /damrongtham/permissions/manuals/:id/edition': keeps,
  'GET /damrongtham/permissions/manuals/:id/request': keeps,
  'POST /damrongtham/permissions/manuals/:id/request': keeps,
  'GET /damrongtham/permissions/requests/:id/:step': keeps,
  'POST /damrongtham/permissions/requests/:id/:step': keeps,
  'POST /damrongtham/permissions/manuals/:id/withdrawal': keeps,
  'GET /damrongtham/permissions': reads,
  'GET /damrongtham/permissions/manuals': reads,
  'GET /damrongtham/permissions/manuals/:id': reads,
  'GET /damrongtham/permissions/requests/:id': reads,
  'GET /damrongtham/permissions/requests/:id/papers/:paper': reads,

  // in the field

  // reports
  'GET /damrongtham/reports': reads,
  'GET /damrongtham/reports/print': reads,
  'GET /damrongtham/reports/memo': reads,
  'GET /damrongtham/reports/letter': reads,
  'GET /damrongtham/reports/export.xlsx': reads,
  'GET /damrongtham/reports/agencies': [...reads, 'chief-auditor', 'auditor'],
  'GET /damrongtham/outside/export.xlsx': keeps,
  'GET /damrongtham/outside': keeps,
  'POST /damrongtham/outside': keeps,
  'GET /damrongtham/outside/columns': keeps,
  'POST /damrongtham/outside/columns': keeps,
  'GET /damrongtham/outside/import': keeps,
  'POST /damrongtham/outside/import': keeps,
  'GET /damrongtham/matters/:id/outside': keeps,
  'POST /damrongtham/matters/:id/outside': keeps,
}

// Creates and distributes seals (signed checkpoints) of the audit trail, and verifies the trail against them.
import type {Deps, Module} from '#core'
import {keepSealing} from './seal.actions.ts'
import {mailSeal, verifyNow} from './seal.jobs.ts'
import {readableIds, recipients, sealsPath, verifyJob} from './seal.store.ts'

declare module '#core' {
  interface Permissions {
    Seal: 'read'
    /** `name` allows designating a recipient without citing an order of the governor. */
    SealRecipient: 'read' | 'edit' | 'name'
  }
}

export {leafText} from './leaves.ts'
export {retireSigningKeys, sealLineAfter, sealTrail} from './seal.actions.ts'
export {longestSealText, readSeal, sealText} from './seal.ts'
export {isKnownSeal, type Verification, verifyTrail} from './verify.ts'

const stops = new WeakMap<Deps, () => Promise<void>>()

export const seals: Module = {
  name: 'seals',
  pages: {under: ['seals'], read: async () => (await import('./seal.routes.ts')).sealRoutes},
  abilities({allow, has}) {
    if (!has('governor', 'deputy-governor', 'head-of-office', 'chief-auditor', 'auditor', 'administrator')) return
    allow('read', 'Seal')
    allow('read', 'SealRecipient')
    if (has('governor', 'head-of-office')) allow('edit', 'SealRecipient')
    if (has('governor')) allow('name', 'SealRecipient')
  },
  records: {
    ...recipients.record,
    Seal: {label: 'seal.title', messages: 'seal', href: () => sealsPath, readable: readableIds('Seal')},
  },
  jobs: {
    [verifyJob]: verifyNow,
    'trail.mail-seal': mailSeal,
  },
  start: async (deps) => void stops.set(deps, keepSealing(deps)),
  stop: async (deps) => stops.get(deps)?.(),
}

// Creates and distributes seals (signed checkpoints) of the audit trail, and verifies the trail against them.
import type {Deps, Module} from '#core'
import {startPeriodicSealing} from './seal.actions.ts'
import {runTrailVerification, verifyAndMailSeal} from './seal.jobs.ts'
import {createSealHistoryAccessQuery, sealRecipients, sealsPath, verifyTrailJob} from './seal.store.ts'

declare module '#core' {
  interface Permissions {
    Seal: 'read'
    /**
     * Permissions on the people who receive the audit trail's seals. A user with the `name` permission may add a
     * recipient without citing an order of the governor.
     */
    SealRecipient: 'read' | 'edit' | 'name'
  }
}

export {serialiseMerkleLeaf} from './leaves.ts'
export {getPrintableTrailSeal, retireSigningKeys, sealTrail} from './seal.actions.ts'
export {maxSealTextLength, parseSealReference, serialiseTrailSeal} from './seal.ts'
export {isKnownSeal, type TrailVerification, verifyTrail} from './verify.ts'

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
    ...sealRecipients.record,
    Seal: {
      label: 'seal.title',
      messages: 'seal',
      href: () => sealsPath,
      readable: createSealHistoryAccessQuery('Seal'),
    },
  },
  jobs: {
    [verifyTrailJob]: runTrailVerification,
    'trail.mail-seal': verifyAndMailSeal,
  },
  start: async (deps) => void stops.set(deps, startPeriodicSealing(deps)),
  stop: async (deps) => stops.get(deps)?.(),
}

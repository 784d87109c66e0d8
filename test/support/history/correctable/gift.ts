import type {TableCorrectionMethod} from './corrected-by.ts'

export const giftCorrections: Record<string, TableCorrectionMethod> = {
  gift: [
    '/integrity/gifts/:id/edit',
    '/integrity/gifts/:id/correction',
    '/integrity/gifts/:id/mistake',
    '/integrity/gifts/:id/withdrawal',
    '/recorded-later/:id/correction',
    '/recorded-later/:id/withdrawal',
  ],
  gift_policy: [
    '/integrity/gift-policies/new',
    '/decisions/:id/recall',
    '/decisions/:id/mistake',
    '/recorded-later/:id/correction',
    '/recorded-later/:id/withdrawal',
  ],
  interest: ['/integrity/interests/:id/correction'],
  post_change: [
    '/integrity/post-changes/:id/correction',
    '/integrity/post-changes/:id/waiver',
    '/integrity/post-changes/:id/revival',
  ],
}

import type {TableCorrectionMethod} from './corrected-by.ts'

export const giftCorrections: Record<string, TableCorrectionMethod> = {
  gift: [
    '/integrity/gifts/:id/edit',
    '/integrity/gifts/:id/correction',
    '/integrity/gifts/:id/mistake',
    '/integrity/gifts/:id/withdrawal',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  gift_policy: [
    '/integrity/gift-policies/new',
    '/decisions/:id/recall',
    '/signatures/:id/withdrawal',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  interest: ['/integrity/interests/:id/correction'],
  post_change: [
    '/integrity/post-changes/:id/correction',
    '/integrity/post-changes/:id/waiver',
    '/integrity/post-changes/:id/revival',
  ],
}

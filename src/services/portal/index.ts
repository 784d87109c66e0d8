// Public pages where somebody without an account sends a complaint or report and follows it with a receipt code.

export {currentReceiptDate} from './office-hours.ts'
export {portalRoutes} from './portal.routes.ts'
export {
  buildPortalFollowUpForm,
  asPortalSender,
  type PortalTracking,
  portalFileFields,
  type PortalSender,
  type SubmittedPortalForm,
  prepareSecretSenderFiles,
} from './portal.ts'
export {isReceiptCode, newReceiptCode, randomCode, receiptHash} from './receipt-code.ts'

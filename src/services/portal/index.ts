// Public pages where somebody without an account sends a complaint or report and follows it with a receipt code.

export {currentReceiptDate, getArrivalDate} from './office-hours.ts'
export {portalRoutes} from './portal.routes.ts'
export {
  buildPortalFollowUpForm,
  type PortalSender,
  portalFileFields,
  prepareSecretSenderFiles,
  type SubmissionTrackingContext,
  type SubmittedPortalForm,
  toAnonymousPortalCaller,
} from './portal.ts'
export {hashReceiptCode, isReceiptCode, newReceiptCode, randomCode} from './receipt-code.ts'

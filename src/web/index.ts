// The web layer that modules build their pages with: middleware, routing, forms, lists, rendering and navigation.

export {listBackdatedFields, withPastDateHooks} from './forms/act-days.ts'
export {isSameValue, omitFromBaseline, readOriginalFormValueHashes} from './forms/baseline.ts'
export {
  buildConfirmationQuestionsNotice,
  type LabelledDerivedValue,
  listDistantDateQuestions,
} from './forms/confirmation-questions.ts'
export {
  correctionForm,
  correctionReason,
  createChildEntryLoader,
  withdrawalButton,
  withdrawalForm,
} from './forms/correction-form.ts'
export type {Field, Widget} from './forms/field.ts'
export * as field from './forms/field.ts'
export {rowField} from './forms/field.ts'
export {
  buildFormWidgets,
  type Fields,
  type Input,
  parseFields,
  parseFormInput,
  type VersionedInput,
  type WidgetOverrides,
} from './forms/field-set.ts'
export {
  buildTranslatedOptions,
  type FieldDefinition,
  type FormModel,
  type FormValues,
  formModel,
  type Option,
  toFiscalYearOptions,
  toUntranslatedOptions,
} from './forms/form.ts'
export type {
  FormDeclaration,
  FormPart,
  FormProposals,
  FormSubmissionContext,
  FormViewContext,
} from './forms/form-declaration.ts'
export {createRecordByIdLoader, formGroup} from './forms/form-group.ts'
export {confirmButton, type FormPageOptions} from './forms/form-page.ts'
export {
  type FormResult,
  type FormState,
  findFormByAction,
  formRoute,
  getCallerWithSubmissionId,
  initialFormState,
  type OpenedForm,
} from './forms/form-route.ts'
export {getInitialFormValues} from './forms/merge.ts'
export {rowSchema} from './forms/row-schema.ts'
export {
  buildCheckboxListPage,
  bulkSelectionFields,
  type CheckboxListRow,
  checkboxListPageSize,
  type RowSelection,
  readPageOffset,
  requireSelectedRows,
  toRowSelection,
  validateRowSelection,
} from './forms/tick-page.ts'
export {bodyMiddleware, readUploadedFiles} from './http/body.ts'
export {maxUploadFileMegabytes} from './http/body-limits.ts'
export {compressionMiddleware} from './http/compress.ts'
export {
  type Ctx,
  idParam,
  type Middleware,
  type RequestState,
  type SignedInAccount,
  type Upload,
} from './http/context.ts'
export {findUntrustedProxy} from './http/forwarding.ts'
export {healthMiddleware} from './http/health.ts'
export {createServerIdleWaiter, inFlightRequestCounterMiddleware} from './http/pages-first.ts'
export {isHtmxRequest, parseQueryParams} from './http/query.ts'
export {getRequestedLanguage, requestLogMiddleware, requestStateMiddleware, setLangCookie} from './http/request.ts'
export {Router, type Routes} from './http/router.ts'
export {localhostOnly, requireSameOrigin, securityHeaders} from './http/security.ts'
export {temporaryUploadsMiddleware} from './http/temporary-uploads.ts'
export {
  buildOpenWorkCard,
  buildUnfinishedWorkLinks,
  loadPriorYearBacklogCard,
  maxUnfinishedWorkItems,
} from './lists/open-work.ts'
export {buildPager, withQuery} from './lists/paging.ts'
export {sendWorkbook} from './lists/send-workbook.ts'
export {
  buildPublicRouter,
  findFormRequest,
  loadModuleRoutes,
  type PageRouteRegistrar,
  pagesMiddleware,
  preloadPages,
  replayFormSubmission,
} from './module-routes.ts'
export {releaseRequestSlot, shedLoad} from './overload.ts'
export {loadRecordPanels, type Panel, type PanelLoader} from './panels.ts'
export {listPortals, loadPortalRoutes, type Portal, portalsMiddleware} from './portals.ts'
export {assetsMiddleware, pdfjsUrl} from './rendering/assets.ts'
export {errorMiddleware} from './rendering/failures.ts'
export {wasRedirectedAfterChange} from './rendering/flash.ts'
export {layoutModel} from './rendering/layout.ts'
export {
  findNavEntry,
  listNavEntries,
  type NavCounts,
  type NavEntry,
} from './rendering/navigation.ts'
export {type Crumb, type Page, redirectAfterChange, show, translatorFor, wantsJson} from './rendering/page.ts'
export {getPageViewerContext, type PageViewerContext, type PageViewerContextWithActor} from './rendering/reader.ts'
export {createRenderer, markModelReusable, trustedHtml} from './rendering/render.ts'
export {listTours, setTourStep, type Tour, tourStepPath} from './rendering/tour.ts'
export {callout, type Fact, fact, factOrDash, optionalFact, pageHead} from './rendering/view-model.ts'
export {buildStageProgress} from './stages.ts'

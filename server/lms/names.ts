/** The names that LTI 1.3 gives to claims and scopes, and this tool's own addresses. */
import { LAUNCH_PAGE } from '#shared/wire/page-addresses.ts';

const SPEC = 'https://purl.imsglobal.org/spec';

export const CLAIM = {
  messageType: `${SPEC}/lti/claim/message_type`,
  version: `${SPEC}/lti/claim/version`,
  deployment: `${SPEC}/lti/claim/deployment_id`,
  context: `${SPEC}/lti/claim/context`,
  link: `${SPEC}/lti/claim/resource_link`,
  platform: `${SPEC}/lti/claim/tool_platform`,
  roles: `${SPEC}/lti/claim/roles`,
  person: `${SPEC}/lti/claim/lis`,
  members: `${SPEC}/lti-nrps/claim/namesroleservice`,
  grades: `${SPEC}/lti-ags/claim/endpoint`,
  tool: `${SPEC}/lti-tool-configuration`,
} as const;

export const SCOPE = {
  members: `${SPEC}/lti-nrps/scope/contextmembership.readonly`,
  columns: `${SPEC}/lti-ags/scope/lineitem`,
  scores: `${SPEC}/lti-ags/scope/score`,
  results: `${SPEC}/lti-ags/scope/result.readonly`,
} as const;

export const TOOL_PATH = {
  login: '/lti/login',
  launch: LAUNCH_PAGE,
  keys: '/lti/keys',
  register: '/lti/register',
} as const;

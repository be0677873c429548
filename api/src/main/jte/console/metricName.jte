@param String name
@for(String part : name.split("(?<=[_/.])|(?<=[a-z]{2})(?=[A-Z])"))${part}<wbr>@endfor